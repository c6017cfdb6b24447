package io.revtree;

import io.revtree.sample.Voltha;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;

/** Two processes on one faulty store, and others whose clocks are ahead. */
abstract class WaitingCommits extends HookedRoots {
    static final Duration TEN_MINUTES = Duration.ofMinutes(10);
    static final CommitOptions ANNA = CommitOptions.standard().author("anna").confirmWithin(TEN_MINUTES);
    static final Retention NEWEST = Retention.lastCommits(1).grace(Duration.ZERO);

    private final List<ConfigRoot> opened = new ArrayList<>();

    @AfterEach
    void closeOthers() {
        opened.forEach(ConfigRoot::close);
    }

    /** Makes a commit of anna that waits for ten minutes, and returns its id. */
    String waiting(Consumer<ConfigTransaction> edits) {
        root.refresh();
        return root.with(ANNA).prepare(edits).submit().commit().id().toString();
    }

    String waitingVersion(String version) {
        return waiting(edit -> Sample.set(edit, "0", version));
    }

    /** Opens a process that has seen nothing, so many minutes from now. */
    ConfigRoot later(int minutes) {
        return open(ConfigRoot.builder(store).clock(Clock.offset(Clock.systemUTC(), Duration.ofMinutes(minutes))));
    }

    ConfigRoot open(ConfigRoot.Builder builder) {
        ConfigRoot process = builder.load(Voltha.getDefaultInstance());
        opened.add(process);
        return process;
    }

    Confirmations bob() {
        return other.confirmations("bob");
    }

    String version() {
        return Sample.version(other.refresh(), "0");
    }

    Commit result(DeadlineStatus status) {
        return other.at(Objects.requireNonNull(status.result()).toString()).commit();
    }

    Set<String> deadlineTags() {
        return store.listRefs("tags/~deadline/").keySet();
    }
}
