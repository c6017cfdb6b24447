package io.revtree.service.client;

import io.revtree.FaultKind;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.service.operation.ReconcilerOperations.ForgetReconciler;
import io.revtree.service.operation.ReconcilerOperations.GetReconciler;
import io.revtree.service.operation.ReconcilerOperations.GetTarget;
import io.revtree.service.operation.ReconcilerOperations.ListArrivals;
import io.revtree.service.operation.ReconcilerOperations.ListReconcilers;
import io.revtree.service.operation.ReconcilerOperations.ListTargets;
import io.revtree.service.operation.ReconcilerOperations.ListedReconciler;
import io.revtree.service.operation.ReconcilerOperations.PauseReconciler;
import io.revtree.service.operation.ReconcilerOperations.ResumeReconciler;
import io.revtree.service.operation.ReconcilerOperations.RetryTargets;
import io.revtree.service.operation.ReconcilerOperations.TargetDetails;
import io.revtree.service.operation.RolloutOperations;
import io.revtree.status.Arrival;
import io.revtree.status.FreedTargets;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.status.Unsent;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The reconcilers of a server's tree. Thread-safe. */
record RemoteReconcilers(Connection connection) implements Reconcilers {

    /** The greatest page that a server gives. */
    private static final int PAGE_MAX = 1_000;

    @Override
    public List<ReconcilerStatus> list() {
        return connection.call(new ListReconcilers(null, List.of())).items().stream()
                .map(ListedReconciler::status)
                .toList();
    }

    @Override
    public ReconcilerStatus status(String name) {
        return connection.call(new GetReconciler(checked(name)));
    }

    @Override
    public List<TargetStatus> targets(String name, TargetQuery query) {
        List<TargetStatus> all = new ArrayList<>();
        String after = query.after();
        while (true) {
            int limit = Math.min(query.limit() - all.size(), PAGE_MAX);
            ListTargets request = new ListTargets(checked(name), query.below(), query.isPendingOnly(), after, limit);
            List<TargetStatus> page = connection.call(request).items();
            all.addAll(page);
            if (page.size() < limit || all.size() >= query.limit()) {
                return all;
            }
            after = page.get(page.size() - 1).path();
        }
    }

    @Override
    public @Nullable TargetStatus target(String name, String path) {
        try {
            return connection.call(new GetTarget(checked(name), path, 0)).target();
        } catch (ReconcilerException e) {
            var _ = status(name); // throws if the reconciler is the one that is missing
            return null;
        }
    }

    @Override
    public Unsent unsent(String name, String path) {
        TargetDetails target = connection.call(new GetTarget(checked(name), path, Integer.MAX_VALUE));
        return new Unsent(target.changes(), target.changedReads());
    }

    @Override
    public List<Arrival> arrivals(String name, List<? extends CharSequence> revisions) {
        List<Arrival> all = new ArrayList<>();
        for (int from = 0; from < revisions.size(); from += ListArrivals.REVISIONS_MAX) {
            List<String> part =
                    revisions.subList(from, Math.min(revisions.size(), from + ListArrivals.REVISIONS_MAX)).stream()
                            .map(CharSequence::toString)
                            .toList();
            connection
                    .call(new ListArrivals(checked(name), part, false))
                    .items()
                    .forEach(item -> all.add(item.arrival()));
        }
        return all;
    }

    @Override
    public long retry(String name, String path) {
        return connection
                .call(new RetryTargets(checked(name), path, false, false))
                .retried();
    }

    @Override
    public long retryAll(String name) {
        return connection
                .call(new RetryTargets(checked(name), null, true, false))
                .retried();
    }

    @Override
    public long giveUp(String name, String path) {
        return connection
                .call(new RetryTargets(checked(name), path, false, true))
                .retried();
    }

    /** Pauses a reconciler in the name of the token's owner, whatever the author is. */
    @Override
    public void pause(String name, String author) {
        connection.call(new PauseReconciler(checked(name)));
    }

    @Override
    public void resume(String name) {
        connection.call(new ResumeReconciler(checked(name)));
    }

    @Override
    public void passWave(String name, long rollout, int wave) {
        connection.call(new RolloutOperations.PassWave(checked(name), rollout, wave));
    }

    @Override
    public void stopRollouts(String name, String author) {
        connection.call(new RolloutOperations.StopRollouts(checked(name)));
    }

    @Override
    public FreedTargets free(String name, String path) {
        return connection.call(new RolloutOperations.FreeTargets(checked(name), path));
    }

    @Override
    public void forget(String name) {
        connection.call(new ForgetReconciler(checked(name)));
    }

    private static String checked(String name) {
        // Any other text could lead to another route, at the server or at a proxy.
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
            throw new ReconcilerException(
                    FaultKind.NOT_FOUND, "there is no reconciler with such a name; revtree status lists all");
        }
        return name;
    }
}
