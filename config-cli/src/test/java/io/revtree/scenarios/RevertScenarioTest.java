package io.revtree.scenarios;

import static io.revtree.scenarios.Door.Kind.GRPC;
import static io.revtree.scenarios.Door.Ref.BRANCH;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import java.util.Collections;

/** Scenarios of one revert of several commits. */
class RevertScenarioTest extends Scenarios {

    static final String ONE_COMMIT = "the method Revert takes one commit";

    private String scale(String service, int replicas) {
        return commit(Write.patch(service, "{replicas: " + replicas + "}"));
    }

    @Scenario(notAt = GRPC, because = ONE_COMMIT)
    void commitsAreUndoneNewestFirstAndOnceByOneCommit() {
        String first = scale(API, 5);
        String second = scale(API, 6);
        scale(WEB, 7);
        String third = scale(DB, 8);
        String change = changeId(Write.revert(third, second, first));
        assertPreview(Write.revert(second, first, third))
                .containsExactly("~ /services/api replicas: 6 -> 1", "~ /services/db replicas: 8 -> 2");

        commit(Write.revert(first, "main", second, third, first).expect(change));

        assertThat(lastChanges())
                .containsExactly("~ /services/api replicas: 6 -> 1", "~ /services/db replicas: 8 -> 2");
        assertThat(door.diff(third, "main~1", "/")).isEmpty();
        assertThat(door.refs(BRANCH))
                .containsEntry("main", "anna: revert %.12s %.12s %.12s".formatted(third, second, first));

        commit(Write.undo("/"));
        assertThat(door.diff(third, "main", "/")).isEmpty();
    }

    @Scenario(notAt = GRPC, because = ONE_COMMIT)
    void aConflictCommitsNothingUntilItIsDecided() {
        String first = scale(API, 5);
        String second = commit(Write.patch(API, "{vendor: Acme}"));
        String last = scale(API, 9);

        assertRefused(Fault.CONFLICT, Write.revert(first, second))
                .singleElement()
                .asString()
                .startsWith("! /services/api replicas")
                .endsWith("(reverting %.12s)".formatted(first));
        assertThat(door.diff(last, "main", "/")).isEmpty();

        commit(Write.revert(first, second).take("theirs:" + API).message("back"));
        assertThat(door.diff(first + "~1", "main", "/")).isEmpty();
        assertThat(door.refs(BRANCH)).containsEntry("main", "anna: back");
    }

    @Scenario(notAt = GRPC, because = ONE_COMMIT)
    void aMergeIsUndoneAgainstItsFirstParentAlsoBesideACommitThatItHasBrought() {
        door.setRef(BRANCH, "lab", "main");
        String brought = commit(Write.patch(API, "{replicas: 5}").on("lab"));
        commit(Write.patch(DB, "{replicas: 6}").on("lab"));
        String kept = scale(WEB, 7);
        String merge = commit(Write.merge("lab"));

        commit(Write.revert(brought, merge));

        assertThat(door.diff(kept, "main", "/")).isEmpty();
    }

    @Scenario(notAt = GRPC, because = ONE_COMMIT)
    void oneDeadlineCoversAllCommits() {
        stage.awaitKeeper();
        Write revert = Write.revert(scale(API, 5), scale(DB, 6));
        JsonElement before = door.get("/", "main", -1);

        String waiting = commit(revert.confirmWithin(3_600));
        assertThat(lastChanges()).hasSize(2);
        assertThat(door.unconfirmed()).containsExactly(waiting);
        door.rollback(waiting);

        assertThat(door.get("/", "main", -1)).isEqualTo(before);
    }

    @Scenario(notAt = GRPC, because = ONE_COMMIT)
    void anUnknownCommitOrTooManyRefuseAll() {
        String last = scale(API, 5);

        assertRefused(Fault.NOT_FOUND, Write.revert(last, "nowhere"), "nowhere");
        assertRefused(
                Fault.INVALID, Write.revert(Collections.nCopies(101, last).toArray(String[]::new)), "at most 100");

        assertThat(door.diff(last, "main", "/")).isEmpty();
        commit(Write.revert(Collections.nCopies(100, last).toArray(String[]::new)));
    }
}
