package io.revtree.simulation;

import static io.revtree.simulation.Installation.MAIN;
import static io.revtree.simulation.Installation.PUSH;

import io.revtree.ConfigException;
import io.revtree.Conflict;
import io.revtree.FaultKind;
import io.revtree.MergeConflictException;
import io.revtree.service.TreeHead;
import io.revtree.service.request.Passage;
import io.revtree.service.request.RequestException;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** One run of a script on a new installation, in simulated time. The reconciler and the keeper of deadlines work between the steps. */
final class ProductRun {
    static final Duration STEP_TIME = Duration.ofSeconds(3);

    /** The ways in which a step ends. */
    enum Ending {
        DONE,
        CONFLICT,
        REFUSED,
        INAPPLICABLE
    }

    /**
     * The end of a step, and the plain values of the branches afterwards.
     *
     * @param undecided the steps whose commits wait for the reconciler
     * @param rejected the steps whose commits have waited for the reconciler, and were rolled back
     * @param pending the targets that are not applied
     * @param resealed those of them that may be pending only because of a resealing
     * @param needsWave whether a rollback has restored a secret that waves take for a new value
     * @param excuses the limits that this step or its rollbacks may have met
     */
    record Result(
            Step step,
            Ending ending,
            Map<String, Values> branches,
            List<Integer> undecided,
            List<Integer> rejected,
            Set<String> pending,
            Set<String> resealed,
            boolean needsWave,
            List<Excuse> excuses) {}

    private final Scheduler scheduler;
    private final List<String> transcript;
    private final AddressedDevices devices;
    private final Installation product;
    private final PullingHosts hosts;
    private final SecretHistory secrets;
    private final ServedHistory history;
    private final CheckedCalls calls;
    private final TreeCommands tree;
    private final ProposalCommands proposals;
    private final AdminCommands admin;
    private final List<TeamFolder> folders;
    private final List<Excuse> excuses = new ArrayList<>();

    /** The pending targets that may be so only because of a resealing. */
    private final Set<String> resealed = new TreeSet<>();

    private int lastRekey;

    private ProductRun(Scheduler scheduler, Path keyFile, List<String> transcript, Set<Action> actions) {
        this.scheduler = scheduler;
        this.transcript = transcript;
        devices = new AddressedDevices(scheduler);
        Instant start = Instant.parse("2030-01-01T00:00:00Z");
        product =
                new Installation(keyFile, new SimulatedClock(() -> start.plusNanos(scheduler.now())), devices, actions);
        addDevicesAndBranches(product);
        hosts = new PullingHosts(product, scheduler, devices::isReachable);
        secrets = new SecretHistory(product);
        secrets.update(0, false);
        history = new ServedHistory(product, devices);
        calls = new CheckedCalls(product, history, transcript);
        tree = new TreeCommands(product, history, calls);
        proposals = new ProposalCommands(product, history, calls, tree);
        admin = new AdminCommands(product, devices, history, calls);
        folders = User.TEAMS.stream()
                .map(team -> new TeamFolder(team, product, history, calls))
                .toList();
        folders.forEach(folder -> folder.setUp(new Step(0, Action.EXPORT, 0)));
    }

    private static void addDevicesAndBranches(Installation product) {
        for (User team : User.TEAMS) {
            for (String profile : List.of("core", "edge")) {
                String path = team.site() + "/devs/" + profile;
                Map<String, String> shared = Map.of("vlan", "1", "prof", profile);
                Values device = TreeCommands.device(
                        path, field -> shared.getOrDefault(field, team.marker() + field + "-" + profile));
                boolean isProtected = product.policy.protectsDevice() && path.equals(User.PROTECTED_DEVICE);
                TreeHead head = product.as(isProtected ? User.ADMIN : team).head(MAIN);
                head.write(
                        TreeCommands.addition(head, path, device),
                        CheckedCalls.options(false).by(isProtected ? Passage.OVERRIDE : Passage.DIRECT));
            }
        }
        User.TEAMS.forEach(team -> product.root().branch(team.branch(), MAIN));
    }

    /**
     * Runs a script, and throws an {@link AssertionError} whose cause is the failure.
     *
     * @param transcript receives the commands
     */
    static List<Result> run(List<Step> script, Path folder, List<String> transcript)
            throws InterruptedException, IOException {
        Path keyFile = folder.resolve("key");
        Files.deleteIfExists(keyFile);
        Scheduler scheduler = new Scheduler(new Random(1), 1);
        List<Result> results = new ArrayList<>();
        scheduler.run(() -> {
            ProductRun run = new ProductRun(
                    scheduler,
                    keyFile,
                    transcript,
                    script.stream().map(Step::action).collect(Collectors.toSet()));
            try {
                run.restUntilNextStep();
                script.forEach(step -> results.add(run.take(step)));
                run.finish();
            } finally {
                run.product.close();
            }
        });
        return results;
    }

    private Result take(Step step) {
        excuses.clear();
        Ending ending = attempt(step);
        if (ending == Ending.DONE) {
            noteLimits(step); // before the update, so that the resealing by an undo cannot excuse that undo
        }
        secrets.update(step.number(), step.action() == Action.REKEY || step.action() == Action.CHANGE_SCHEMA);
        hosts.work();
        restUntilNextStep();
        secrets.update(step.number(), false);
        List<ServedHistory.Change> rolledBack = history.check();
        devices.harmed.check();
        devices.checkSecrets();
        Values served = product.plain(MAIN);
        Set<String> pending = new TreeSet<>();
        for (TargetStatus target : product.root().reconcilers().targets(PUSH, TargetQuery.ALL)) {
            if (target.state() == TargetStatus.State.APPLIED) {
                devices.checkApplied(served, target.path());
            } else {
                pending.add(target.path());
                if (secrets.isRewrittenIn(step.number(), AddressedDevices.cellsOf(served, target.path())::contains)) {
                    resealed.add(target.path());
                }
            }
        }
        resealed.retainAll(pending);
        Map<String, Values> branches = new TreeMap<>(Map.of(MAIN, served));
        User.TEAMS.forEach(team -> branches.put(team.branch(), product.plain(team.branch())));
        return new Result(
                step,
                ending,
                branches,
                history.steps(change -> change.awaitsReconciler && change.isWaiting),
                history.steps(change -> change.awaitsReconciler && change.isTakenBack),
                pending,
                Set.copyOf(resealed),
                rolledBack.stream().anyMatch(this::needsWave),
                List.copyOf(excuses));
    }

    /** Notes the limits that a successful step may have met. */
    private void noteLimits(Step step) {
        switch (step.action()) {
            case REKEY -> {
                lastRekey = step.number();
                product.root()
                        .reconcilers()
                        .targets(PUSH, TargetQuery.PENDING)
                        .forEach(target -> resealed.add(target.path()));
            }
            case UNDO -> {
                if (history.hasChangedNoValue(step)) {
                    secrets.whyMistaken(
                                    step.user(),
                                    cell -> cell.isWithin(step.team().site()))
                            .ifPresent(limit -> excuses.add(new Excuse(limit, step.number())));
                }
            }
            case PROPOSE -> {
                if (lastRekey > 0 && proposals.proposesNoValue(step)) {
                    excuses.add(new Excuse(ProductExemption.EMPTY_PROPOSAL, step.number()));
                }
            }
            default -> {}
        }
    }

    /** Returns whether a rollback has restored a secret from before a rekey, which waves take for a new value. */
    private boolean needsWave(ServedHistory.Change rolledBack) {
        return rolledBack.step.number() < lastRekey
                && rolledBack.cells.keySet().stream().map(Cell::field).anyMatch(Cell.SECRET_FIELDS::contains)
                && product.root().reconcilers().status(PUSH).rollouts() != null;
    }

    private Ending attempt(Step step) {
        try {
            execute(step);
            return Ending.DONE;
        } catch (Step.Inapplicable e) {
            return Ending.INAPPLICABLE;
        } catch (ConfigException e) {
            transcript.add("           refused: " + e.getMessage());
            boolean isFailure =
                    EnumSet.range(FaultKind.TOO_LARGE, FaultKind.INTERNAL).contains(RequestException.kindOf(e));
            boolean isUnjust = RequestException.isForbidden(e)
                    && isOwnWork(step)
                    && !ProductExemption.UNCOVERED_SECRET.excuses(waitsForDeadline(e))
                    && !ProductExemption.PROTECTED_HEIR.excuses(namesProtectedDevice(e));
            Promise.REFUSALS_ARE_SOUND.check(!isFailure && !isUnjust, e);
            if (!(e instanceof MergeConflictException refusal)) {
                return Ending.REFUSED;
            }
            List<Optional<ProductExemption>> limits = refusal.conflicts().stream()
                    .map(conflict -> secrets.whyMistaken(step.user(), cell -> isAt(conflict, cell)))
                    .toList();
            if (limits.stream().allMatch(Optional::isPresent)) {
                limits.forEach(limit -> excuses.add(new Excuse(limit.orElseThrow(), step.number())));
            }
            return Ending.CONFLICT;
        }
    }

    private static boolean isAt(Conflict conflict, Cell cell) {
        return conflict.field().isEmpty()
                ? cell.isWithin(conflict.path())
                : cell.equals(new Cell(conflict.path(), conflict.field()));
    }

    /** Returns whether a write is refused only until a waiting commit is decided, whose rollback could uncover a secret. */
    private boolean waitsForDeadline(ConfigException refusal) {
        return String.valueOf(refusal.getMessage()).contains("could uncover a secret")
                && !product.root().confirmations().unconfirmed().isEmpty();
    }

    private boolean namesProtectedDevice(ConfigException refusal) {
        return product.policy.protectsDevice()
                && refusal instanceof RequestException request
                && request.reason() == RequestException.Reason.PROTECTED;
    }

    private boolean isOwnWork(Step step) {
        return step.user() == step.team()
                && switch (step.action()) {
                    case SET, SET_INHERITED, ADD, REMOVE, EXPORT, APPLY -> true;
                    case CATCH_UP ->
                        !ProductExemption.OWN_SCHEMA.excuses(
                                admin.hasChangedSchemaOf(step.team().branch()));
                    default -> false;
                };
    }

    private void execute(Step step) {
        TeamFolder folder = folders.get(User.TEAMS.indexOf(step.team()));
        switch (step.action()) {
            case SET -> tree.set(step, step.branch());
            case SET_PROFILE -> tree.setProfile(step);
            case SET_INHERITED -> tree.setInherited(step);
            case SET_WHERE -> tree.setWhere(step);
            case IMPORT_TABLE -> tree.importTable(step);
            case ADD -> tree.add(step);
            case REMOVE -> tree.remove(step);
            case MOVE -> tree.move(step);
            case UNDO -> tree.undo(step);
            case RESTORE -> tree.restore(step);
            case REVERT -> tree.revert(step);
            case MERGE -> tree.merge(step, step.team().branch(), MAIN);
            case CATCH_UP -> tree.merge(step, MAIN, step.team().branch());
            case CONFIRM -> tree.decide(step, true);
            case ROLL_BACK -> tree.decide(step, false);
            case READ -> tree.read(step);
            case PROPOSE -> proposals.propose(step);
            case AMEND -> proposals.amend(step);
            case APPROVE -> proposals.approve(step);
            case REVIEW_TOGETHER -> proposals.reviewTogether(step);
            case EDIT_PROTECTED_HEIR -> proposals.editProtectedHeir(step);
            case LAND -> proposals.land(step);
            case EXPORT -> folder.export(step);
            case FOREIGN_EXPORT -> folder.exportElsewhere(step);
            case EDIT_FILE -> folder.edit(step);
            case COPY_CHECKOUT -> folder.copy(step);
            case APPLY -> folder.apply(step);
            case CHANGE_SCHEMA -> admin.changeSchema(step);
            case MIGRATE -> admin.migrate(step);
            case RELEASE -> admin.release(step);
            case EXTEND -> admin.extend(step);
            case WIDEN -> admin.widen(step);
            case REKEY -> admin.rekey(step);
            case PRUNE -> admin.prune(step);
            case PAUSE -> admin.pause(step);
            case DISCONNECT -> admin.disconnect(step);
            case RESUME -> {
                hosts.switchForm();
                admin.resume(step);
            }
            case SET_ALL -> tree.setAll(step);
            case ROLL_OUT -> {
                hosts.stage(step);
                admin.rollOut(step);
            }
            case SET_IDENTITY -> {
                calls.log(step, User.ADMIN, "revtree reconcile push --identity ip");
                product.restartReconciler(push -> push.identity("ip"));
                devices.checkSharedAddresses();
            }
            case REPLACE -> tree.replace(step);
            case START_AGENTS -> {
                calls.log(step, User.ADMIN, "revtree reconcile pull --read /profs --agents");
                hosts.switchOn();
            }
            case START_NOTIFICATIONS -> {
                calls.log(step, User.ADMIN, "revtree serve --notify notify.yaml");
                product.startNotifications();
            }
            case RESTORE_BACKUP -> admin.restoreBackup(step, () -> scheduler.rest(STEP_TIME.toNanos() / 10));
            case WAIT -> calls.log(step, User.ADMIN, "# time passes");
        }
    }

    /** Lets all deadlines pass, ends all outages, and compares the devices with the tree. */
    private void finish() {
        transcript.add("           # all deadlines pass, and all outages end");
        while (!history.waiting().isEmpty()) {
            restUntilNextStep();
            history.check();
        }
        admin.restartEarlierPrograms();
        admin.setUnmarkedSecretsAgain();
        for (String twin : product.plain(MAIN).sharingAnAddress()) {
            ProductExemption.TWIN_NODE.use();
            product.root().remove(twin);
        }
        devices.connectAll();
        devices.acceptAll();
        Reconcilers reconcilers = product.root().reconcilers();
        reconcilers.resume(PUSH);
        // A retry of all targets would hide the ones that wrongly count as applied.
        reconcilers.targets(PUSH, TargetQuery.PENDING).stream()
                .filter(target -> ProductExemption.FINAL_RETRY.excuses(target.state() == TargetStatus.State.FAILED))
                .forEach(target -> reconcilers.retry(PUSH, target.path()));
        if (ProductExemption.FINAL_RETRY.excuses(!reconcilers.halted().isEmpty())) {
            reconcilers.retryAll(PUSH);
        }
        for (int i = 0; i < 100 && !reconcilers.status(PUSH).hasArrived(); i++) {
            admin.passHalts("stopped");
            restUntilNextStep();
        }
        List<TargetStatus> pending = reconcilers.targets(PUSH, TargetQuery.PENDING);
        Promise.APPLIED_IS_TRUE.check(pending.isEmpty(), "these targets are never applied:", pending);
        devices.checkSecrets();
        devices.checkEqual(product.plain(MAIN));
        hosts.finish();
        restUntilNextStep();
        proposals.checkComments();
        product.checkNotifications();
        product.checkSecrets();
    }

    private void restUntilNextStep() {
        scheduler.rest(STEP_TIME.toNanos() - scheduler.now() % STEP_TIME.toNanos());
    }
}
