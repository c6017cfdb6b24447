package io.revtree.simulation;

import static io.revtree.simulation.Installation.MAIN;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.revtree.SecretException;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.reconciler.Reconciler;
import io.revtree.service.agent.AgentService;
import io.revtree.service.request.CallReport;
import io.revtree.service.request.CallRequest;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The agents of a second reconciler, for the devices of team A. Each call stays open during the next step, whatever that does to the tree. */
final class PullingHosts {

    static final String PULL = "pull";
    private static final String TARGETS = User.A.site() + "/devs/*";

    private final Installation product;
    private final Scheduler scheduler;
    private final Map<String, Values> hosts = new TreeMap<>();
    private final List<CallReport> unreported = new ArrayList<>();
    private final HarmedDevices harmed = new HarmedDevices();
    private final Predicate<String> isReachable;
    private boolean isOn;
    private boolean isNative;

    PullingHosts(Installation product, Scheduler scheduler, Predicate<String> isReachable) {
        this.isReachable = isReachable;
        this.product = product;
        this.scheduler = scheduler;
    }

    void switchOn() {
        register(pull -> pull);
    }

    /** Gives the agents waves. They refuse a harmful VLAN from then on. */
    void stage(Step step) {
        if (isOn && product.root().reconcilers().status(PULL).rollouts() == null) {
            register(pull -> pull.waves("1").soak(Duration.ofSeconds(1)).waveTimeout(Duration.ofSeconds(7)));
            harmed.watchAfter(step);
        }
    }

    void switchForm() {
        if (isOn) {
            isNative = !isNative;
            register(pull -> pull.nativeForm(isNative));
        }
    }

    private void register(UnaryOperator<Reconciler.Builder<Message>> options) {
        options.apply(Reconciler.builder(product.root(), PULL, TARGETS, Message.class))
                .backoff(Duration.ofSeconds(1), Duration.ofSeconds(1))
                .collectGarbage(false)
                .registerForAgents(List.of("/profs"), false);
        isOn = true;
    }

    /** Reports the open calls, checks the applied targets, and fetches the next calls. */
    void work() {
        if (!isOn) {
            return;
        }
        product.root().reconcilers().resume(PULL);
        for (CallReport report : unreported) {
            await(product.agents().report(product.permit(User.ADMIN), report));
        }
        unreported.clear();
        Values tree = product.plain(MAIN);
        for (TargetStatus target : product.root().reconcilers().targets(PULL, TargetQuery.ALL)) {
            Values wanted =
                    tree.effective(target.path()).with(tree.within("/profs").cells());
            Values actual = hosts.getOrDefault(target.path(), Values.NONE);
            Promise.APPLIED_IS_TRUE.check(
                    target.state() != TargetStatus.State.APPLIED || wanted.equals(actual),
                    "an agent has",
                    actual,
                    "instead of",
                    wanted);
        }
        List<String> off = tree.devices().stream()
                .filter(path -> !isReachable.test(tree.get(path, "ip")))
                .toList();
        for (TargetStatus target : product.root().reconcilers().targets(PULL, TargetQuery.ALL)) {
            if (!off.contains(target.path())) {
                fetch(off.isEmpty() ? TARGETS : target.path()).ifPresent(this::apply);
            }
        }
        harmed.check();
    }

    private Optional<AgentService.Delivery> fetch(String targets) {
        CompletableFuture<Optional<AgentService.Delivery>> answer = new CompletableFuture<>();
        Runnable leave = product.agents()
                .await(
                        product.permit(User.ADMIN),
                        new CallRequest(PULL, targets, Duration.ZERO, false, false),
                        AgentStatement.NONE,
                        () -> true,
                        call -> answer.complete(Optional.ofNullable(call)));
        scheduler.rest(TimeUnit.MILLISECONDS.toNanos(20));
        leave.run();
        await(answer);
        return answer.join();
    }

    private void apply(AgentService.Delivery call) {
        JsonObject input;
        try {
            input = call.input();
        } catch (SecretException e) {
            ProductExemption.UNMARKED_SECRET.use();
            call.fail(e);
            return;
        }
        String path = input.get("path").getAsString();
        JsonObject wanted = input.get("removed").getAsBoolean() ? null : input.getAsJsonObject("wanted");
        String address = wanted == null
                ? hosts.getOrDefault(path, Values.NONE).get(path, "ip")
                : wanted.get("ip").getAsString();
        harmed.receives(
                address,
                wanted == null || !wanted.has("vlan") ? "" : wanted.get("vlan").getAsString(),
                () -> product.plain(MAIN));
        unreported.add(
                new CallReport(PULL, path, input.get("number").getAsLong(), harmed.isHarmed(address) ? 65 : 0, ""));
        if (input.get("removed").getAsBoolean()) {
            hosts.remove(path);
            return;
        }
        Map<Cell, String> cells = new HashMap<>();
        addCells(path, input.getAsJsonObject("wanted"), cells);
        input.getAsJsonObject("reads").getAsJsonArray("/profs").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .forEach(profile -> addCells("/profs/" + profile.get("name").getAsString(), profile, cells));
        hosts.put(path, Values.NONE.with(cells));
    }

    private static void addCells(String path, JsonObject node, Map<Cell, String> cells) {
        node.asMap().forEach((field, value) -> cells.put(new Cell(path, field), value.getAsString()));
    }

    private void await(CompletableFuture<?> answer) {
        while (!answer.isDone()) {
            scheduler.rest(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    /** Lets the agents catch up, and checks that each device has one. */
    void finish() {
        harmed.stopWatching();
        work();
        if (ProductExemption.FINAL_RETRY.excuses(
                product.root().reconcilers().halted().contains(PULL))) {
            product.root().reconcilers().retryAll(PULL);
        }
        for (int i = 0; isOn && !product.root().reconcilers().status(PULL).hasArrived(); i++) {
            Promise.APPLIED_IS_TRUE.check(
                    i < 40, "agents never apply", product.root().reconcilers().targets(PULL, TargetQuery.PENDING));
            scheduler.rest(ProductRun.STEP_TIME.toNanos());
            work();
        }
        Set<String> devices =
                Set.copyOf(product.plain(MAIN).within(User.A.site()).devices());
        Promise.APPLIED_IS_TRUE.check(!isOn || hosts.keySet().equals(devices), "the hosts are", hosts.keySet());
    }
}
