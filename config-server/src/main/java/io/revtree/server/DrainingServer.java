package io.revtree.server;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.component.Graceful;
import org.eclipse.jetty.util.thread.ThreadPool;

/**
 * Jetty server that stops once its requests and connections have ended. Jetty's own stop timeout also waits for each HTTP/2 session,
 * and a session whose client leaves at that moment may never report its end.
 */
final class DrainingServer extends Server {

    private final long drainMillis;

    DrainingServer(ThreadPool threads, long drainMillis) {
        super(threads);
        this.drainMillis = drainMillis;
    }

    @Override
    protected void doStop() throws Exception {
        try {
            // Graceful.shutdown(this) would log under the name of this class, which the level of Jetty's loggers does
            // not silence.
            List<Graceful> parts = new ArrayList<>(getContainedBeans(Graceful.class));
            Collections.reverse(parts);
            for (Graceful part : parts) {
                var _ = part.shutdown();
            }
            CompletableFuture.allOf(
                            getBean(ServerConnector.class).shutdown(),
                            getDescendant(GracefulHandler.class).shutdown())
                    .get(drainMillis, TimeUnit.MILLISECONDS);
        } finally {
            super.doStop();
        }
    }
}
