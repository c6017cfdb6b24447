package io.revtree.scenarios;

import java.util.List;

/**
 * The answer to a write.
 *
 * @param kind the way in which the write ended
 * @param id the id of the commit, or for a dry run that of the change; empty if there is none
 * @param lines the changes, conflicts and violations of a dry run
 */
record Outcome(Kind kind, String id, List<String> lines) {

    static final Outcome UNCHANGED = new Outcome(Kind.UNCHANGED, "", List.of());

    enum Kind {
        COMMITTED,
        UNCHANGED,
        PREVIEWED
    }

    static Outcome committed(String id) {
        return new Outcome(Kind.COMMITTED, id, List.of());
    }
}
