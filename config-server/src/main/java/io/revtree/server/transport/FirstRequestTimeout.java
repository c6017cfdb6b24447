package io.revtree.server.transport;

import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * Closes new connections on which no request arrives in time, also if the client sends a byte now and then. Thread-safe.
 *
 * @param scheduler the server's scheduler
 * @param millis the time for the first line and the headers of the first request
 */
public record FirstRequestTimeout(Scheduler scheduler, long millis) implements Connection.Listener {

    @Override
    public void onOpened(Connection connection) {
        scheduler.schedule(
                () -> {
                    if (connection.getMessagesIn() == 0) {
                        connection.close();
                    }
                },
                millis,
                TimeUnit.MILLISECONDS);
    }
}
