package io.revtree.server;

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
            var unused = Graceful.shutdown(this);
            CompletableFuture.allOf(
                            getBean(ServerConnector.class).shutdown(),
                            getBean(GracefulHandler.class).shutdown())
                    .get(drainMillis, TimeUnit.MILLISECONDS);
        } finally {
            super.doStop();
        }
    }
}
