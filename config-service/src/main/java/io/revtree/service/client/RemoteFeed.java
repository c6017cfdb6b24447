package io.revtree.service.client;

import com.google.gson.JsonObject;
import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.PrunedRevisionException;
import io.revtree.RevisionNotFoundException;
import io.revtree.service.Feed;
import io.revtree.service.TreeHead;
import io.revtree.service.WatchEvent;
import io.revtree.service.request.RequestException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The changes of a served branch that match a pattern. Thread-safe. */
final class RemoteFeed implements Feed {

    private static final String EVENTS = "text/event-stream";
    private static final long PAUSE_MILLIS_MIN = 100;
    private static final long PAUSE_MILLIS_MAX = 10_000;

    private final ServerClient client;
    private final Connection connection;
    private final Answers answers;
    private final String branch;
    private final String pattern;
    private final CommitId newest;
    private volatile boolean isDeleted;

    /** Creates a feed, and lets the server check its branch and its pattern. */
    RemoteFeed(ServerClient client, Connection connection, Answers answers, TreeHead head, String pattern) {
        this.client = client;
        this.connection = connection;
        this.answers = answers;
        this.branch = head.branch();
        this.pattern = pattern;
        this.newest = head.commit().id();
        var _ = connection.send(request(newest), EVENTS, response -> {
            response.disconnect();
            return true;
        });
    }

    private ApiRequest request(CommitId after) {
        return ApiRequest.get("/v1/watch")
                .with("pattern", pattern)
                .with("branch", branch)
                .with("from", after)
                .with("changes", "all");
    }

    @Override
    public String branch() {
        return branch;
    }

    @Override
    public CommitId start(@Nullable String from) {
        if (from == null || from.isEmpty()) {
            return newest;
        }
        try {
            return CommitId.parse(from);
        } catch (IllegalArgumentException e) {
            return client.at(from).commit().id();
        }
    }

    @Override
    public Watch watch(@Nullable CommitId after, Consumer<WatchEvent> listener) {
        Following watch = new Following(after, listener);
        client.closeLater(watch::close);
        Connection.startDaemon("revtree-watch", watch);
        return watch;
    }

    @Override
    public boolean isDeleted() {
        return isDeleted;
    }

    /**
     * A watch that connects again from its position whenever its connection ends. After {@link #close}, its connection
     * ends with the server's next heartbeat, since the JDK cannot end one that a thread reads.
     */
    private final class Following implements Watch, Runnable {

        private final Consumer<WatchEvent> listener;
        private final CountDownLatch closed = new CountDownLatch(1);
        private final CompletableFuture<RuntimeException> refusal = new CompletableFuture<>();
        private volatile @Nullable CommitId position;

        // Used by the watch's thread alone.
        private long pauseMillis = PAUSE_MILLIS_MIN;
        private @Nullable String warned;

        Following(@Nullable CommitId after, Consumer<WatchEvent> listener) {
            this.position = after;
            this.listener = listener;
        }

        @Override
        public void run() {
            try {
                do {
                    follow();
                    pauseMillis = Math.min(pauseMillis * 2, PAUSE_MILLIS_MAX);
                    // At random, so that the clients of a server that restarts do not all come at once.
                } while (!closed.await(
                        ThreadLocalRandom.current().nextLong(pauseMillis / 2, pauseMillis), TimeUnit.MILLISECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        /** Passes on the events of one connection. */
        private void follow() {
            try {
                CommitId after = position;
                if (after == null) {
                    TreeHead head = client.head(branch);
                    deliver(new WatchEvent.Replaced(head));
                    after = head.commit().id();
                }
                var _ = connection.send(request(after), EVENTS, response -> {
                    try {
                        read(new EventReader(response.getInputStream()));
                        return true;
                    } finally {
                        response.disconnect();
                    }
                });
            } catch (RuntimeException e) {
                if (RequestException.isForbidden(e)) {
                    close();
                    refusal.complete(e);
                }
                isDeleted |= e instanceof RevisionNotFoundException && !(e instanceof PrunedRevisionException);
                String warning = "cannot read new commits of branch '" + branch
                        + "'; will try again, no event is lost: " + e.getMessage();
                if (closed.getCount() > 0 && !warning.equals(warned)) {
                    client.warn(warning);
                    warned = warning;
                }
            }
        }

        /** Reads until the stream ends, or has brought a new schema, which it would repeat in each event. */
        private void read(EventReader events) throws IOException {
            String schemas = answers.schemas().ids();
            int quietEvents = 0;
            for (EventReader.Event event = events.next();
                    event != null && closed.getCount() > 0;
                    event = events.next()) {
                isDeleted = event.name().equals("deleted");
                WatchEvent known = translated(event);
                if (known != null) {
                    deliver(known);
                } else if (!event.id().isEmpty()) {
                    position = CommitId.parse(event.id());
                }
                // The first event repeats the position, so it does not show that the watch gets further.
                if (known != null || ++quietEvents > 1) {
                    pauseMillis = PAUSE_MILLIS_MIN;
                    warned = null;
                }
                if (!answers.schemas().ids().equals(schemas)) {
                    return;
                }
            }
        }

        private @Nullable WatchEvent translated(EventReader.Event event) {
            if (event.name().equals("state")) {
                return new WatchEvent.Replaced(client.at(event.id()));
            }
            if (!event.name().equals("commit") && !event.name().equals("skipped")) {
                return null;
            }
            JsonObject data = answers.parse(event.data());
            List<ConfigChange> changes = answers.changes(data).shown();
            return event.name().equals("commit")
                    ? new WatchEvent.Changed(answers.commit(data), null, changes)
                    : new WatchEvent.Changed(
                            answers.commit(Answers.member(data, "to_commit")),
                            answers.commit(Answers.member(data, "from_commit")),
                            changes);
        }

        private synchronized void deliver(WatchEvent event) {
            if (closed.getCount() == 0) {
                return;
            }
            try {
                listener.accept(event);
            } catch (RuntimeException e) {
                client.warn("the listener of " + pattern + " failed at commit "
                        + event.commit().id() + ": " + e.getMessage());
            }
            position = event.commit().id();
        }

        @Override
        public @Nullable CommitId position() {
            return position;
        }

        @Override
        public void onRefusal(Consumer<RuntimeException> action) {
            var _ = refusal.thenAccept(action);
        }

        /** Ends the watch, and waits for a call of the listener in another thread. */
        @Override
        public synchronized void close() {
            closed.countDown();
        }
    }
}
