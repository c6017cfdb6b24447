package io.revtree.simulation;

import static io.revtree.simulation.Installation.MAIN;
import static io.revtree.simulation.Installation.PUSH;

import io.revtree.ConfigException;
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
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One run of a script on a new installation, in simulated time. The reconciler and the keeper of deadlines work between the steps. */
final class ProductRun {
    static final Duration STEP_TIME = Duration.ofSeconds(3);

    /** The ways in which a step ends. */
    enum Ending {
        DONE,
        CONFLICT,
        /** A conflict while a field without the mark has sealed texts, which then differ from their plain values. */
        UNMARKED_CONFLICT,
        REFUSED,
        INAPPLICABLE
    }

    /**
     * The end of a step, and the plain values of the branches afterwards.
     *
     * @param arrived the steps whose commits the devices have let stay
     * @param waiting the steps whose commits wait within their deadlines
     * @param hasResealed whether the step has committed values that were there: in a sealing that history does not link, or as a merge of a rekey
     */
    record Result(
            Step step,
            Ending ending,
            Map<String, Values> branches,
            Set<Integer> arrived,
            Set<Integer> waiting,
            List<Step> rollbacks,
            boolean hasResealed,
            boolean hasResealedByRollback) {}

    private final Scheduler scheduler;
    private final List<String> transcript;
    private final AddressedDevices devices;
    private final Installation product;
    private final PullingHosts hosts;
    private final ServedHistory history;
    private final CheckedCalls calls;
    private final TreeCommands tree;
    private final ProposalCommands proposals;
    private final AdminCommands admin;
    private final List<TeamFolder> folders;

    private ProductRun(Scheduler scheduler, Path keyFile, List<String> transcript, Set<Action> actions) {
        this.scheduler = scheduler;
        this.transcript = transcript;
        devices = new AddressedDevices(scheduler);
        Instant start = Instant.parse("2030-01-01T00:00:00Z");
        product =
                new Installation(keyFile, new SimulatedClock(() -> start.plusNanos(scheduler.now())), devices, actions);
        addDevicesAndBranches(product);
        hosts = new PullingHosts(product, scheduler, devices::isReachable);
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
        Ending ending = attempt(step);
        hosts.work();
        restUntilNextStep();
        history.check();
        devices.harmed.check();
        devices.checkSecrets();
        Values served = product.plain(MAIN);
        product.root().reconcilers().targets(PUSH, TargetQuery.ALL).stream()
                .filter(target -> target.state() == TargetStatus.State.APPLIED)
                .forEach(target -> devices.checkApplied(served, target.path()));
        Map<String, Values> branches = new TreeMap<>(Map.of(MAIN, served));
        User.TEAMS.forEach(team -> branches.put(team.branch(), product.plain(team.branch())));
        boolean mayOnlyReseal = admin.mayHavePrunedResealing()
                || EnumSet.of(Action.APPLY, Action.MERGE, Action.LAND).contains(step.action());
        boolean hasResealed = history.steps(change -> (mayOnlyReseal && change.cells.isEmpty())
                        || (change.reseals && cannotCompareSecrets(change.author)))
                .contains(step.number());
        return new Result(
                step,
                ending,
                branches,
                history.steps(change -> change.hasArrived && !change.isWaiting),
                history.steps(change -> change.isWaiting),
                history.rollbacks(),
                hasResealed,
                history.hasResealedByRollback());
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
            boolean isUnjust = isOwnWork(step)
                    && RequestException.isForbidden(e)
                    && !waitsForDeadline(e)
                    && !namesProtectedDevice(e);
            Promise.REFUSALS_ARE_SOUND.check(!isFailure && !isUnjust, e);
            if (!(e instanceof MergeConflictException conflict) || mayMisjudgeSecrets(step.user(), conflict)) {
                return Ending.REFUSED;
            }
            return product.unmarkedSecrets(MAIN).isEmpty() ? Ending.CONFLICT : Ending.UNMARKED_CONFLICT;
        }
    }

    /** Returns whether a conflict may be one of equal secrets, which only the private key can recognise. */
    private boolean mayMisjudgeSecrets(User user, MergeConflictException refusal) {
        boolean isOnSecrets = refusal.conflicts().stream()
                .allMatch(conflict -> conflict.field().isEmpty() || Cell.SECRET_FIELDS.contains(conflict.field()));
        return isOnSecrets && cannotCompareSecrets(user);
    }

    private boolean cannotCompareSecrets(User user) {
        return user == User.B
                && (admin.mayHavePrunedResealing()
                        || (admin.hasChangedSchemaOf(MAIN) && history.hasBroughtBackASecret()));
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
                    case CATCH_UP -> !admin.hasChangedSchemaOf(step.team().branch());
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
        product.plain(MAIN).sharingAnAddress().forEach(product.root()::remove);
        devices.connectAll();
        devices.acceptAll();
        Reconcilers reconcilers = product.root().reconcilers();
        reconcilers.resume(PUSH);
        // A retry of all targets would hide the ones that wrongly count as applied.
        reconcilers.targets(PUSH, TargetQuery.PENDING).stream()
                .filter(target -> target.state() == TargetStatus.State.FAILED)
                .forEach(target -> reconcilers.retry(PUSH, target.path()));
        if (!reconcilers.halted().isEmpty()) {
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
