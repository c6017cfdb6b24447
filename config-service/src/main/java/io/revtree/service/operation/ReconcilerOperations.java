package io.revtree.service.operation;

import static io.revtree.service.access.Identity.Ceiling.ADMIN;
import static io.revtree.service.access.Identity.Ceiling.READ;
import static io.revtree.service.access.Identity.Ceiling.WRITE;
import static io.revtree.service.bind.Adapter.CHANGE_LIMIT;
import static io.revtree.service.bind.Adapter.INLINE;
import static io.revtree.service.bind.Adapter.NO_PROTO;
import static io.revtree.service.bind.Adapter.PAGE_LIMIT;
import static io.revtree.service.bind.Adapter.REQUIRED;
import static io.revtree.service.bind.Adapter.WITH_LEAVES;

import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.FaultKind;
import io.revtree.Region;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.bridge.FailureGroup;
import io.revtree.internal.bridge.Fleet;
import io.revtree.internal.bridge.FleetQuery;
import io.revtree.internal.bridge.OwnTargets;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.service.FirstChanges;
import io.revtree.service.Mark;
import io.revtree.service.Marks;
import io.revtree.service.Page;
import io.revtree.service.bind.Bind;
import io.revtree.service.bind.NextPage;
import io.revtree.service.request.RefKind;
import io.revtree.service.request.RequestException;
import io.revtree.service.summary.NetChange;
import io.revtree.status.Arrival;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.status.Unsent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The operations on the reconcilers of the tree, in whichever process these run. */
public interface ReconcilerOperations {

    /**
     * Returns the status of each reconciler.
     *
     * @param path adds the marks of a path that the caller knows to exist, such as {@code /devices}
     * @param child adds the marks of at most {@value Marks#CHILDREN_MAX} children of the path, each as the last segment of its own, such
     *     as {@code olt-01}
     */
    @Served(rpc = "ListReconcilers", method = "GET", path = "/v1/reconcilers", role = READ)
    record ListReconcilers(@Nullable String path, List<String> child) implements Operation<ReconcilerList> {
        @Override
        public ReconcilerList run(Context call) {
            if (path == null ? !child.isEmpty() : path.isEmpty()) {
                throw new IllegalArgumentException(
                        "path is missing; give the node or container whose marks are wanted");
            }
            Marks wanted = path == null ? null : new Marks(path, child);
            Reconcilers all = call.tree().reconcilers();
            List<ListedReconciler> items = all.list().stream()
                    .map(status -> new ListedReconciler(status, wanted == null ? null : wanted.of(all, status)))
                    .toList();
            return new ReconcilerList(Instant.now(), items);
        }
    }

    /**
     * All reconcilers, in the order of their names.
     *
     * @param now the time of the server, from which a client counts ages
     */
    record ReconcilerList(
            @Bind(NO_PROTO) Instant now,
            @Bind(field = "reconcilers") List<ListedReconciler> items) {}

    /**
     * A reconciler in a list.
     *
     * @param marks the marks of the paths that its pattern reaches; null unless the request has a path
     */
    record ListedReconciler(
            @Bind(INLINE) ReconcilerStatus status, @Nullable List<Mark> marks) {}

    /** Returns the status of one reconciler. */
    @Served(rpc = "GetReconciler", method = "GET", path = "/v1/reconcilers/{name}", role = READ)
    record GetReconciler(@Bind(REQUIRED) String name) implements Operation<ReconcilerStatus> {
        @Override
        public ReconcilerStatus run(Context call) {
            return call.tree().reconcilers().status(name);
        }
    }

    /**
     * Returns a page of targets, sorted by path.
     *
     * @param below selects the targets at or below this path
     * @param pending whether applied targets are left out
     * @param after the path after which the page begins
     */
    @Served(rpc = "ListTargets", method = "GET", path = "/v1/reconcilers/{name}/targets", role = READ)
    record ListTargets(
            @Bind(REQUIRED) String name,
            @Bind(otherwise = "/") String below,
            boolean pending,
            @Nullable String after,
            @Bind(PAGE_LIMIT) int limit)
            implements Operation<TargetPage> {
        @Override
        public TargetPage run(Context call) {
            TargetQuery query = new TargetQuery(below, pending, after, limit);
            Page<TargetStatus> page = Page.ofTargets(call.tree().reconcilers(), name, query);
            return new TargetPage(
                    page.items(),
                    page.isLast() ? null : new NextPage(null, page.last().path()));
        }
    }

    /** One page of targets. */
    record TargetPage(
            @Bind(field = "targets") List<TargetStatus> items,
            @Nullable NextPage next) implements NextPage.Paged {}

    /** Returns a target with its unapplied changes. */
    @Served(rpc = "GetTarget", method = "GET", path = "/v1/reconcilers/{name}/target", role = READ)
    record GetTarget(
            @Bind(REQUIRED) String name,
            @Bind(REQUIRED) String path,
            @Bind(CHANGE_LIMIT) int changes) implements Operation<TargetDetails> {
        @Override
        public TargetDetails run(Context call) {
            Reconcilers all = call.tree().reconcilers();
            TargetStatus target = all.target(name, path);
            if (target == null) {
                throw new ReconcilerException(
                        FaultKind.NOT_FOUND,
                        path + " is not a target of the reconciler " + name + "; give an existing node of "
                                + all.status(name).pattern());
            }
            Unsent unsent = all.unsent(name, path);
            FirstChanges first = FirstChanges.of(unsent.changes(), changes);
            List<String> reads = unsent.changedReads();
            return new TargetDetails(target, first.count(), first.shown(), reads.size(), Page.first(reads, changes));
        }
    }

    /**
     * A target, and the difference between its applied state and the newest one.
     *
     * @param changes the first changes of its node and of those below it
     * @param changedReads the first paths outside of the target that its last call read, and that have changed
     */
    record TargetDetails(
            @Bind(value = INLINE, field = "target") TargetStatus target,
            int changeCount,
            @Bind(WITH_LEAVES) List<ConfigChange> changes,
            int changedReadCount,
            List<String> changedReads) {}

    /**
     * Counts the targets that still wait for given commits.
     *
     * @param rev 1 to {@value #REVISIONS_MAX} revisions, such as {@code main}
     * @param own whether to count the targets that each commit has made due itself
     */
    @Served(rpc = "ListArrivals", method = "GET", path = "/v1/reconcilers/{name}/arrivals", role = READ)
    record ListArrivals(
            @Bind(REQUIRED) String name, @Bind(REQUIRED) List<String> rev, boolean own)
            implements Operation<ArrivalList> {

        public static final int REVISIONS_MAX = 100;

        @Override
        public ArrivalList run(Context call) {
            if (rev.isEmpty() || rev.size() > REVISIONS_MAX) {
                throw RequestException.malformed("give rev 1 to " + REVISIONS_MAX + " times, not " + rev.size());
            }
            List<Arrival> all = call.tree().reconcilers().arrivals(name, rev);
            Map<CommitId, OwnTargets> targets = own
                    ? call.tree()
                            .ownTargets(name, all.stream().map(Arrival::commit).toList())
                    : Map.of();
            return new ArrivalList(IntStream.range(0, all.size())
                    .mapToObj(i -> new ListedArrival(
                            rev.get(i), all.get(i), targets.get(all.get(i).commit())))
                    .toList());
        }
    }

    /** One arrival for each revision, in their order. */
    record ArrivalList(@Bind(field = "arrivals") List<ListedArrival> items) {}

    /**
     * The arrival of a revision.
     *
     * @param own the targets that the commit has made due, on request; null if its change is pruned or damaged. After 200,000 targets, a
     *     request leaves further commits to its repetitions
     */
    record ListedArrival(
            @Bind(NO_PROTO) String rev,
            @Bind(INLINE) Arrival arrival,
            @Nullable OwnTargets own) {}

    /**
     * Makes targets due at once.
     *
     * @param path a target or a node above targets, such as {@code /devices/olt-01}; applied ones are called again too
     * @param all instead of a path: all targets that have failed or drifted
     * @param giveUp whether to drop the pending removals at the path instead, for devices that are gone. This needs the role
     *     admin or the right steer, and is audited
     */
    @Served(rpc = "RetryTargets", method = "POST", path = "/v1/reconcilers/{name}/retry", role = WRITE)
    record RetryTargets(
            @Bind(REQUIRED) String name, @Nullable String path, boolean all, boolean giveUp)
            implements Operation<RetryCount> {
        @Override
        public RetryCount run(Context call) {
            if (all == (path != null)) {
                throw new IllegalArgumentException("give either path or all");
            }
            Reconcilers reconcilers = call.tree().reconcilers();
            if (giveUp) {
                if (path == null) {
                    throw new IllegalArgumentException("give_up needs a path");
                }
                long dropped = reconcilers.giveUp(name, path);
                RolloutOperations.audit(
                        call, Map.of("reconciler", name, "action", "give-up", "path", path, "dropped", dropped));
                return new RetryCount(dropped);
            }
            return new RetryCount(path == null ? reconcilers.retryAll(name) : reconcilers.retry(name, path));
        }
    }

    /** The number of targets that have become due, or were given up. */
    record RetryCount(long retried) {}

    /** Pauses a reconciler, and records the caller's name. Open calls go on. It is for admins and callers with the right steer. */
    @Served(rpc = "PauseReconciler", method = "POST", path = "/v1/reconcilers/{name}/pause", role = WRITE)
    record PauseReconciler(@Bind(REQUIRED) String name) implements Operation<ReconcilerStatus> {
        @Override
        public ReconcilerStatus run(Context call) {
            call.tree().reconcilers().pause(name, call.permit().caller().name());
            RolloutOperations.audit(call, Map.of("reconciler", name, "action", "pause"));
            return call.tree().reconcilers().status(name);
        }
    }

    /** Resumes a paused reconciler. It is for admins and callers with the right steer. */
    @Served(rpc = "ResumeReconciler", method = "POST", path = "/v1/reconcilers/{name}/resume", role = WRITE)
    record ResumeReconciler(@Bind(REQUIRED) String name) implements Operation<ReconcilerStatus> {
        @Override
        public ReconcilerStatus run(Context call) {
            call.tree().reconcilers().resume(name);
            RolloutOperations.audit(call, Map.of("reconciler", name, "action", "resume"));
            return call.tree().reconcilers().status(name);
        }
    }

    /** Deletes the records of a reconciler. The answer is 409 while an instance with a driver is running. */
    @Served(rpc = "ForgetReconciler", method = "DELETE", path = "/v1/reconcilers/{name}", role = ADMIN)
    record ForgetReconciler(@Bind(REQUIRED) String name) implements Operation<Operation.NoContent> {
        @Override
        public NoContent run(Context call) {
            call.tree().reconcilers().forget(name);
            return new NoContent();
        }
    }

    /**
     * Returns the failures of all reconcilers with their causes, and the net change of the last hour.
     *
     * @param at the revision whose change is wanted; by default the served branch
     */
    @Served(rpc = "GetOverview", method = "GET", path = "/v1/overview", role = READ)
    record GetOverview(@Nullable String at) implements Operation<Overview> {
        @Override
        public Overview run(Context call) {
            // A caller who only steers has no log to search.
            NetChange lastHour = call.permit().readable() == Region.NONE
                    ? NetChange.none(call.tree().at(at).commit())
                    : NetChange.since(Instant.now().minus(Duration.ofHours(1)), call.tree(), at);
            return new Overview(call.tree().failures(), lastHour);
        }
    }

    /**
     * The facts of an incident that the lists of reconcilers, deadlines and proposals lack.
     *
     * @param failures the 20 largest groups of each reconciler; none for one that cannot work
     */
    record Overview(List<FailureGroup> failures, NetChange lastHour) {}

    /**
     * Counts the targets of all reconcilers by group and state.
     *
     * @param at the branch whose reconcilers count; by default the served one
     * @param by the field whose effective values are the groups, such as {@code model}. It has a single value, and is not a secret. By
     *     default, the groups are the containers
     * @param group the id of the only group to return, with a page of its targets
     * @param offset the number of groups to skip, or of targets in that one group
     */
    @Served(rpc = "GetFleet", method = "GET", path = "/v1/fleet", role = READ)
    record GetFleet(
            @Nullable String at,
            @Nullable String by,
            @Nullable String group,
            int offset) implements Operation<Fleet> {
        @Override
        public Fleet run(Context call) {
            if (at != null && call.tree().ref(RefKind.BRANCH, at) == null) {
                throw new RevisionNotFoundException("at names no branch; only the head of a branch has targets");
            }
            return call.tree().fleet(new FleetQuery(at == null ? call.tree().branch() : at, by, group, offset));
        }
    }
}
