package io.revtree.service.client;

import io.revtree.service.operation.DeadlineOperations.Confirm;
import io.revtree.service.operation.DeadlineOperations.Extend;
import io.revtree.service.operation.DeadlineOperations.GetDeadline;
import io.revtree.service.operation.DeadlineOperations.ListUnconfirmed;
import io.revtree.service.operation.DeadlineOperations.ListedDeadline;
import io.revtree.service.operation.DeadlineOperations.RollbackNow;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The waiting commits of a server's tree. The caller is the token's owner. Thread-safe. */
record RemoteConfirmations(Connection connection) implements Confirmations {

    @Override
    public List<DeadlineStatus> unconfirmed() {
        return connection.call(new ListUnconfirmed()).items().stream()
                .map(ListedDeadline::status)
                .toList();
    }

    @Override
    public DeadlineStatus status(@Nullable CharSequence revision) {
        return connection.call(new GetDeadline(Objects.toString(revision, null)));
    }

    @Override
    public DeadlineStatus confirm(@Nullable CharSequence revision) {
        return connection.call(new Confirm(Objects.toString(revision, null)));
    }

    @Override
    public DeadlineStatus extend(@Nullable CharSequence revision, Duration more) {
        return connection.call(new Extend(Objects.toString(revision, null), more));
    }

    @Override
    public DeadlineStatus rollback(@Nullable CharSequence revision) {
        return connection.call(new RollbackNow(Objects.toString(revision, null)));
    }

    /** Leaves the work to the server, which does it all the time. */
    @Override
    public List<DeadlineStatus> settle() {
        return List.of();
    }

    /** Names the server, which keeps the deadlines of all commits that it makes. */
    @Override
    public String keeper() {
        return "the server";
    }
}
