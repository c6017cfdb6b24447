package io.revtree.service.operation;

import static io.revtree.service.access.Identity.Ceiling.READ;
import static io.revtree.service.access.Identity.Ceiling.WRITE;
import static io.revtree.service.bind.Adapter.INLINE;
import static io.revtree.service.bind.Adapter.NO_PROTO;
import static io.revtree.service.bind.Adapter.REQUIRED;

import io.revtree.service.bind.Bind;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on commits that wait for a confirmation. */
public interface DeadlineOperations {

    /** Lists the commits that wait for a confirmation. The list has the commits of all branches and authors. */
    @Served(rpc = "ListUnconfirmed", method = "GET", path = "/v1/unconfirmed", role = READ)
    record ListUnconfirmed() implements Operation<UnconfirmedList> {
        @Override
        public UnconfirmedList run(Context call) {
            Confirmations all = call.tree().confirmations();
            List<ListedDeadline> waiting = all.unconfirmed().stream()
                    .map(status -> new ListedDeadline(status, call.mayDecide().test(status)))
                    .toList();
            return new UnconfirmedList(waiting, all.takenBack());
        }
    }

    /**
     * The commits that have not ended.
     *
     * @param items the commits, the earliest deadline first
     * @param takenBack the last five rollbacks of commits whose deadlines are less than a day old, the latest first
     */
    record UnconfirmedList(@Bind(field = "commits") List<ListedDeadline> items, List<DeadlineStatus> takenBack) {}

    /**
     * A commit that has not ended.
     *
     * @param mayDecide whether the caller may confirm it, or roll it back; only in the items of {@code /v1/unconfirmed}
     */
    record ListedDeadline(
            @Bind(INLINE) DeadlineStatus status,
            @Bind(NO_PROTO) boolean mayDecide) {}

    /**
     * Returns the state of a commit with a deadline, even after its end. The outcomes of the last 100 such commits are remembered.
     *
     * @param rev the commit; by default the caller's only waiting one
     */
    @Served(rpc = "GetDeadline", method = "GET", path = "/v1/deadline", role = READ)
    record GetDeadline(@Nullable String rev) implements Operation<DeadlineStatus> {
        @Override
        public DeadlineStatus run(Context call) {
            return call.tree().confirmations().status(notEmpty(rev));
        }
    }

    /**
     * Confirms a waiting commit. The answer is 409 if the commit is rolled back. Confirming again does nothing.
     *
     * @param rev the commit; by default the caller's only waiting one
     */
    @Served(rpc = "Confirm", method = "POST", path = "/v1/confirm", role = WRITE)
    record Confirm(@Nullable String rev) implements Operation<DeadlineStatus> {
        @Override
        public DeadlineStatus run(Context call) {
            return call.tree().confirmations().confirm(notEmpty(rev));
        }
    }

    /**
     * Moves a deadline, to at most a day after its commit. The answer is 409 if the commit is decided, or if its deadline is that late
     * already.
     *
     * @param rev the commit; by default the caller's only waiting one
     * @param by the time to add, such as {@code 10m}
     */
    @Served(rpc = "Extend", method = "POST", path = "/v1/extend", role = WRITE)
    record Extend(@Nullable String rev, @Bind(REQUIRED) Duration by) implements Operation<DeadlineStatus> {
        @Override
        public DeadlineStatus run(Context call) {
            return call.tree().confirmations().extend(notEmpty(rev), by);
        }
    }

    /**
     * Rolls a waiting commit back. The answer is 409 if the commit is confirmed, and 422 if a hook vetoes. A second rollback does nothing.
     *
     * @param rev the commit; by default the caller's only waiting one
     */
    @Served(rpc = "Rollback", method = "POST", path = "/v1/rollback", role = WRITE)
    record RollbackNow(@Nullable String rev) implements Operation<DeadlineStatus> {
        @Override
        public DeadlineStatus run(Context call) {
            return call.tree().confirmations().rollback(notEmpty(rev));
        }
    }

    /** An unset variable of a script must not decide another commit. In gRPC, an empty field is an absent one. */
    private static @Nullable String notEmpty(@Nullable String rev) {
        if (rev != null && rev.isEmpty()) {
            throw new IllegalArgumentException(
                    "the parameter rev is empty; name a commit, or leave it out for your only waiting one");
        }
        return rev;
    }
}
