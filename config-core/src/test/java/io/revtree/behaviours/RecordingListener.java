package io.revtree.behaviours;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitId;
import io.revtree.Committed;
import io.revtree.ConfigChange;
import io.revtree.ConfigEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Listener that stores its events until a test takes them. Thread-safe. */
public final class RecordingListener implements Consumer<ConfigEvent> {

    private static final long PATIENCE_SECONDS = 120;

    private final BlockingQueue<ConfigEvent> events = new LinkedBlockingQueue<>();
    private final AtomicBoolean called = new AtomicBoolean();

    @Override
    public void accept(ConfigEvent event) {
        if (!called.compareAndSet(false, true)) {
            throw new AssertionError("two concurrent calls");
        }
        events.add(event);
        called.set(false);
    }

    /** Waits for the next event. */
    public ConfigEvent next() {
        try {
            ConfigEvent event = events.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertThat(event).as("an event within %d seconds", PATIENCE_SECONDS).isNotNull();
            return event;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Waits for the next event, which must have this type. */
    public <E extends ConfigEvent> E next(Class<E> type) {
        ConfigEvent event = next();
        assertThat(event).isInstanceOf(type);
        return type.cast(event);
    }

    /** Returns the changes of the next event, which must be a single commit. */
    public List<ConfigChange> changes() {
        return next(Committed.class).changes();
    }

    /** Returns the paths of the changes of the next event, which must be a single commit. */
    public List<String> paths() {
        return changes().stream().map(ConfigChange::path).toList();
    }

    /** Returns all events up to the one of this commit. */
    public List<ConfigEvent> upTo(CommitId commit) {
        List<ConfigEvent> all = new ArrayList<>();
        do {
            all.add(next());
        } while (!all.get(all.size() - 1).upTo().equals(commit));
        return all;
    }

    /** Returns the events that nobody has taken. */
    public List<ConfigEvent> rest() {
        return List.copyOf(events);
    }
}
