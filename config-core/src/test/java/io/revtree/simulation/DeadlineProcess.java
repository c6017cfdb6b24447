package io.revtree.simulation;

import io.revtree.ChangeKind;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.ContentionException;
import io.revtree.DeadlineException;
import io.revtree.FaultKind;
import io.revtree.MergeConflictException;
import io.revtree.NodeNotFoundException;
import io.revtree.PrunedRevisionException;
import io.revtree.RejectedChangeException;
import io.revtree.Retention;
import io.revtree.sample.Adapter;
import io.revtree.simulation.DeadlineModel.Request;
import io.revtree.simulation.DeadlineModel.Sender;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import io.revtree.status.DeadlineStatus.State;
import io.revtree.store.BlobId;
import io.revtree.store.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Process of a {@link DeadlineSimulation}, with a root and a wall clock of its own, and the things that its users do. */
final class DeadlineProcess extends SimulatedProcess {

    /** The node of the main branch whose edits the hooks of some processes veto. */
    static final String GUARDED = "a";

    static final String VETO = "frozen for the night";

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final List<String> NODES = List.of(GUARDED, GUARDED, "b", "x");

    private final DeadlineSimulation simulation;
    private final DeadlineModel model;
    private final Scheduler scheduler;
    private final Random random;
    private Duration skew;
    private @Nullable ConfigRoot root;
    private boolean vetoes;

    /** The thread that is making a commit with a deadline. */
    private @Nullable Thread committing;

    private long keepsSince = Long.MAX_VALUE;
    private long wellUntil = Long.MAX_VALUE;

    DeadlineProcess(String name, DeadlineSimulation simulation, Duration skew) {
        super(name, simulation.scheduler(), simulation.scheduler().random().nextLong());
        this.simulation = simulation;
        this.model = simulation.model();
        this.scheduler = simulation.scheduler();
        this.random = scheduler.random();
        this.skew = skew;
    }

    /** Handle that tells the model who sends each value, and kills its process at the steps of a commit more often than chance. */
    private final class Store extends SimulatedStore {
        Store() {
            super(simulation.state(), DeadlineProcess.this.scheduler, simulation.faults(DeadlineProcess.this));
        }

        @Override
        public boolean publish(
                Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
            simulation.sends(next, new Sender(DeadlineProcess.this, clock()));
            if (simulation.strikes(0.02)) {
                simulation.note("is killed before it moves " + ref);
                if (!ref.contains("~") && isCommitting()) {
                    simulation.reached(Situation.DIED_BETWEEN_RECORD_AND_COMMIT);
                }
                kill();
            } else if (simulation.strikes(0.02)) {
                simulation.note("stalls before it moves " + ref);
                disturb();
                stall(random.nextLong(15 * SECOND));
            }
            boolean moved = super.publish(blobs, ref, expected, next);
            if (simulation.strikes(0.02)) {
                simulation.note("is killed before it hears of " + ref);
                kill();
                throw new Crash();
            }
            return moved;
        }

        @Override
        public boolean compareAndSetRef(String ref, byte @Nullable [] expected, byte @Nullable [] next) {
            simulation.sends(next, new Sender(DeadlineProcess.this, clock()));
            return super.compareAndSetRef(ref, expected, next);
        }
    }

    private boolean isCommitting() {
        return Thread.currentThread().equals(committing);
    }

    void open() {
        root = insist(() -> simulation
                .settings(new Store())
                .author(name())
                .clock(new SimulatedClock(this::clock))
                .executor(delivery -> thread("delivery", delivery).start())
                .load(DeadlineSimulation.TREE));
    }

    ConfigRoot root() {
        return Objects.requireNonNull(root);
    }

    private <R> R insist(Supplier<R> work) {
        while (true) {
            try {
                return work.get();
            } catch (StoreException e) {
                scheduler.rest(SECOND);
            }
        }
    }

    private Instant clock() {
        return simulation.trueTime().plus(skew);
    }

    void setClock(Duration newSkew) {
        simulation.note("the clock of " + name() + " is off by " + newSkew);
        skew = newSkew;
    }

    void veto() {
        var _ = insist(() -> root().proxy("/adapters/" + GUARDED).before(ChangeKind.UPDATE, change -> {
            throw new IllegalStateException(VETO);
        }));
        vetoes = true;
        simulation.note("vetoes edits of " + GUARDED);
    }

    boolean vetoes(String branch) {
        return vetoes && branch.equals(DeadlineSimulation.MAIN);
    }

    void keepDeadlines() {
        var _ = insist(root()::keepDeadlines);
        keepsSince = scheduler.now();
        simulation.note("keeps deadlines");
    }

    /** Returns whether the process has certainly seen a commit arrive. */
    boolean witnessed(Request request) {
        return request.maker == this
                || (keepsSince < request.began - 2 * SECOND && wasWellUntil(request.began + 3 * SECOND));
    }

    /** Returns whether nothing has hindered the process up to a time. */
    boolean wasWellUntil(long time) {
        return simulation.isStoreReliable() && time < wellUntil;
    }

    void disturb() {
        wellUntil = Math.min(wellUntil, scheduler.now());
    }

    void kill() {
        disturb();
        die();
    }

    void close() {
        disturb();
        simulation.note("closes its root");
        root().close();
    }

    /** Runs a task, which may fail in the ways that other writers, hooks, prunes and the store explain. */
    void attempt(Runnable task) {
        try {
            task.run();
        } catch (StoreException
                | ContentionException
                | RejectedChangeException
                | MergeConflictException
                | NodeNotFoundException
                | PrunedRevisionException e) {
            simulation.note("fails: " + e);
            if (!(e instanceof StoreException || e instanceof ContentionException)) {
                DeadlineExemption.UNCHECKED_REFUSAL.use();
            }
        }
    }

    // Writers

    void write() {
        ConfigBranch branch = random.nextInt(6) == 0 ? root().branch(DeadlineSimulation.LAB) : root();
        var _ = branch.refresh();
        Duration within = random.nextInt(5) < 3 ? Duration.ofSeconds(1 + random.nextInt(12)) : null;
        switch (random.nextInt(10)) {
            case 0 -> merge();
            case 1 -> setAwayAndBack(branch);
            default ->
                commit(
                        branch,
                        within,
                        (target, request) -> target.transactVoid(edits -> {
                            for (int i = random.nextInt(2); i < 2; i++) {
                                edit(edits, request.message);
                            }
                        }));
        }
    }

    /** Makes a commit that touches nothing which others change. */
    void touch(String branch) {
        commit(
                root().branch(branch),
                null,
                (target, request) ->
                        target.add("/adapters", Adapter.newBuilder().setId("z").build()));
    }

    private void commit(ConfigBranch branch, @Nullable Duration within, BiConsumer<ConfigBranch, Request> work) {
        Request request = model.request(this, within);
        simulation.note("asks for " + request + (within == null ? "" : ", to be confirmed within " + within));
        CommitOptions options = CommitOptions.standard().message(request.message);
        request.hasFailed = true;
        committing = within == null ? null : Thread.currentThread();
        try {
            work.accept(branch.with(within == null ? options : options.confirmWithin(within)), request);
            request.hasFailed = false;
        } finally {
            committing = null;
        }
    }

    private void edit(ConfigTransaction edits, String unique) {
        String node = any(NODES);
        String path = "/adapters/" + node;
        if (!edits.exists(path)) {
            edits.put(
                    path,
                    Adapter.newBuilder()
                            .setId(node)
                            .setVendor(unique)
                            .setVersion(unique)
                            .build());
        } else if (!node.equals(GUARDED) && random.nextInt(3) == 0) {
            edits.remove(path);
        } else {
            edits.setField(path, any(ExpectedAdapters.FIELDS), random.nextInt(5) == 0 ? "0" : unique);
        }
    }

    private void setAwayAndBack(ConfigBranch branch) {
        String path = "/adapters/" + GUARDED;
        String vendor = branch.get(path, Adapter.class).getVendor();
        commit(branch, null, (target, request) -> target.setField(path, "vendor", request.message));
        commit(branch, null, (target, request) -> target.setField(path, "vendor", vendor));
    }

    private void merge() {
        String feature = simulation.nextFeature();
        if (feature != null) {
            commit(root(), Duration.ofSeconds(4 + random.nextInt(12)), (target, request) -> {
                request.merges = feature;
                var _ = target.merge(feature);
            });
            if (random.nextInt(3) == 0) {
                simulation.note("deletes " + feature);
                root().deleteBranch(feature, Duration.ZERO);
            }
        }
    }

    // Operators

    /** Confirms, extends or rolls back a recent commit: now, or at the moment at which it is due. */
    void decide() {
        List<Request> all = model.withDeadline();
        List<Request> waiting =
                all.stream().filter(each -> !each.status().hasEnded()).toList();
        if (all.isEmpty()) {
            return;
        }
        Request request = waiting.isEmpty() || random.nextInt(5) == 0 ? all.get(all.size() - 1) : any(waiting);
        if (random.nextInt(3) == 0) {
            scheduler.rest(Math.min(5 * SECOND, request.due() - scheduler.now() - random.nextLong(SECOND / 100)));
        }
        if (random.nextInt(3) == 0) {
            simulation.inNewProcess("rival", rival -> rival.decide(request));
        }
        decide(request);
    }

    private void decide(Request request) {
        switch (random.nextInt(3)) {
            case 0 -> confirm(request);
            case 1 -> rollBack(request);
            default -> extend(request);
        }
    }

    private void confirm(Request request) {
        request.mayBeConfirmed = true;
        DeadlineStatus status = ask("confirm", request, Confirmations::confirm);
        if (status == null) {
            request.refusals.put(State.TAKEN_BACK, "confirm was refused to " + name());
            simulation.reached(Situation.CONFIRMATION_LOST);
        } else {
            DeadlineModel.check(DeadlineModel.endOf(status.state()) == State.CONFIRMED, "confirm answers " + status);
            request.promised.put(State.CONFIRMED, "confirm succeeded for " + name());
            simulation.reached(Situation.CONFIRMED);
        }
    }

    private void rollBack(Request request) {
        request.rollbacks.add(name());
        try {
            DeadlineStatus status = ask("roll back", request, Confirmations::rollback);
            if (status == null) {
                request.promised.put(State.CONFIRMED, "rollback was refused to " + name());
                simulation.reached(Situation.ROLLBACK_LOST);
            } else {
                DeadlineModel.check(status.result() != null, "rollback answers " + status);
                request.promised.put(State.TAKEN_BACK, "rollback succeeded for " + name());
                simulation.reached(Situation.ROLLED_BACK);
            }
        } catch (RejectedChangeException e) {
            simulation.note("is vetoed");
            confirm(request);
        }
    }

    private void extend(Request request) {
        Duration more = Duration.ofSeconds(1 + random.nextInt(8));
        Duration wanted = request.shift.plus(more);
        if (ask("add " + more + " to", request, (confirmations, id) -> confirmations.extend(id, more)) == null) {
            simulation.reached(Situation.EXTENSION_LOST);
        } else {
            if (wanted.compareTo(request.extended.plus(more)) < 0) {
                DeadlineExemption.SIMULTANEOUS_EXTENSIONS.use();
            }
            request.extended = Collections.max(List.of(request.extended, wanted));
            simulation.reached(Situation.EXTENDED);
        }
    }

    /** Makes a call for a commit. Returns null if it is refused, which it may only be for a decided commit. */
    private @Nullable DeadlineStatus ask(
            String verb, Request request, BiFunction<Confirmations, String, DeadlineStatus> call) {
        simulation.note("asks to " + verb + " " + request);
        boolean wasWaiting = request.isWaiting();
        try {
            DeadlineStatus status =
                    call.apply(root().confirmations(name()), request.id().toString());
            simulation.note("is told that " + request + " is " + status.state());
            return status;
        } catch (DeadlineException e) {
            simulation.note("is refused: " + e.getMessage());
            DeadlineModel.check(
                    FaultKind.of(e) == FaultKind.CONFLICT && !request.isWaiting(),
                    "a call to " + verb + " " + request + " is refused: " + e.getMessage());
            if (wasWaiting) {
                simulation.reached(Situation.DECISIONS_RACED);
            }
            return null;
        }
    }

    void settle() {
        simulation.note("settles");
        var _ = root().confirmations().settle();
    }

    void clean() {
        if (random.nextBoolean()) {
            simulation.note("prunes");
            var _ = root().prune(Retention.lastCommits(1).grace(Duration.ZERO));
        }
        simulation.note("collects");
        var _ = root().collectGarbage();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
