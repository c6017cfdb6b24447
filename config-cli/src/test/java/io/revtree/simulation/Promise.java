package io.revtree.simulation;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The promises of the product that the simulation checks. */
enum Promise {
    /** A write changes exactly the values and the schema that its dry run or its review has shown. */
    LANDS_AS_SHOWN,
    /** No value changes unless somebody asked for that change. */
    NOTHING_UNASKED,
    /** A write that succeeds has made all of its change. */
    NOTHING_LOST,
    /** A rollback leaves no value of its commit behind, and takes away none that a writer was told to be in place. */
    TAKEN_BACK_WHOLE,
    /** The effective values of a protected node change only by an approved proposal, the announced rollback of one, or a recorded override. */
    REVIEW_IS_NOT_PASSED,
    /** A prune, a rekey or somebody else's export changes no later outcome, except into a clear refusal. */
    UPKEEP_IS_INVISIBLE,
    /** A refusal is a known kind of error, and a team's ordinary work needs no further rights. */
    REFUSALS_ARE_SOUND,
    /** A target that is called applied equals its device, and so does every target at the end. */
    APPLIED_IS_TRUE,
    /** The devices have received the values of a commit that is reported to have arrived. */
    CONFIRMED_IS_TRUE,
    /** With waves, a harmful value is on one device at a time, unless an admin passes a wave. */
    CANARY_COMES_FIRST,

    /** A receiver hears once of each commit, proposal, comment and rollback that the store still has. */
    EVENTS_ARRIVE,
    /** A named migration never runs again on its branch. */
    MIGRATIONS_RUN_ONCE,
    /** No secret is stored plain, or delivered sealed. */
    SECRETS_ARE_KEPT,
    /** No team learns or changes the values of the other one. */
    TEAMS_ARE_APART;

    void check(boolean holds, Object... words) {
        if (!holds) {
            throw new Broken(this, Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ")));
        }
    }

    /** The failure of a run. */
    static final class Broken extends AssertionError {
        private static final long serialVersionUID = 1L;

        final Promise promise;

        Broken(Promise promise, String detail) {
            super(promise + ": " + detail);
            this.promise = promise;
        }
    }
}
