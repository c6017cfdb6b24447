package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.PUSH;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.revtree.ConfigException;
import io.revtree.FaultKind;
import io.revtree.campus.Campus;
import io.revtree.campus.Switch;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.reconciler.Reconciler;
import io.revtree.reconciler.internal.agent.AgentCall;
import io.revtree.reconciler.internal.agent.AgentDispatcher;
import io.revtree.reconciler.internal.agent.AgentReconcilers;
import io.revtree.reconciler.internal.agent.AgentRights;
import io.revtree.reconciler.internal.agent.WaitingAgent;
import io.revtree.reconciler.internal.engine.ProgramExit;
import io.revtree.store.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The tree of a {@link StagedFleet} with two servers, and the requests of agents to these, in simulated time. */
final class ServedFleet {

    /** The time-out of a call, with the time that a server adds. */
    static final int CALL_SECONDS = 9;

    private static final JsonCodec CODEC = new JsonCodec(Campus.getDescriptor());
    private static final AgentRights ALL_RIGHTS = new AgentRights() {
        @Override
        public void requireLayer(String path, String layer, boolean reveals) {}

        @Override
        public void requireRead(String target, String path) {}

        @Override
        public void requireReveal(String target, String path) {}
    };

    /** A call that an agent has got. */
    record FetchedCall(JsonObject input) {
        String path() {
            return input.get("path").getAsString();
        }

        long number() {
            return input.get("number").getAsLong();
        }

        /** Returns the statement of an agent whose last call this is. */
        AgentStatement named(String... further) {
            return AgentStatement.parse("number=" + number() + "&commit="
                    + input.get("commit").getAsString() + "&" + String.join("&", further));
        }

        boolean is(String flag) {
            return input.get(flag).getAsBoolean();
        }

        /** Returns null for a removal. */
        StagedFleet.@Nullable Config config() {
            return is("removed")
                    ? null
                    : new StagedFleet.Config(
                            input.getAsJsonObject("wanted").get("vlan").getAsInt(),
                            input.getAsJsonObject("reads")
                                    .getAsJsonObject(StagedFleet.OFFICE)
                                    .get("mtu")
                                    .getAsInt());
        }
    }

    private record RunningServer(SimulatedProcess process, AgentReconcilers reconcilers) {}

    final StagedFleet tree;
    private final List<RunningServer> servers = new ArrayList<>();

    ServedFleet(StagedFleet tree) {
        this.tree = tree;
    }

    /** Runs some steps on the applied switches s0, s1 and so on. */
    void run(int switches, UnaryOperator<Reconciler.Builder<Switch>> options, Runnable steps)
            throws InterruptedException {
        tree.scheduler.run(() -> {
            tree.create(switches);
            register(push -> push);
            servers.add(startServer());
            rest(1); // the first one gets the lease
            servers.add(startServer());
            IntStream.range(0, switches).forEach(i -> apply(0, "s" + i));
            register(options);
            steps.run();
            servers.forEach(server -> server.process.die());
            tree.root().close();
        });
    }

    void register(UnaryOperator<Reconciler.Builder<Switch>> options) {
        options.apply(StagedFleet.push(tree.root())).registerForAgents(List.of(StagedFleet.OFFICE), false);
    }

    void kill(int server) {
        servers.get(server).process.die();
    }

    void restart(int server) {
        kill(server);
        servers.set(server, startServer());
    }

    /** Returns a dump of the database, which has the leases too. */
    Map<String, byte[]> dump() {
        return new TreeMap<>(tree.state.refs());
    }

    /** Restores a dump while all programs are stopped. */
    void restore(Map<String, byte[]> dump) {
        IntStream.range(0, servers.size()).forEach(this::kill);
        tree.root().close();
        tree.state.land(Long.MAX_VALUE);
        Map.copyOf(tree.state.everWritten()).forEach((id, bytes) -> tree.state.write(id, bytes, tree.state.count()));
        tree.state.refs().clear();
        tree.state.refs().putAll(dump);
        tree.reopen();
        IntStream.range(0, servers.size()).forEach(server -> servers.set(server, startServer()));
    }

    private RunningServer startServer() {
        AtomicReference<@Nullable AgentReconcilers> started = new AtomicReference<>();
        SimulatedProcess process = tree.startProcess(root -> {
            AgentReconcilers reconcilers = new AgentReconcilers(root);
            reconcilers.start();
            started.set(reconcilers);
        });
        return new RunningServer(process, Objects.requireNonNull(started.get()));
    }

    /** Returns the call that comes within two seconds, or null. */
    @Nullable
    FetchedCall poll(int server, String name) {
        return await(server, name, 2, 0, false);
    }

    FetchedCall fetch(int server, String name) {
        return Objects.requireNonNull(poll(server, name), "no call for " + name);
    }

    FetchedCall apply(int server, String name) {
        FetchedCall call = fetch(server, name);
        assertThat(report(server, call, 0)).isTrue();
        return call;
    }

    @Nullable
    FetchedCall await(int server, String name, int seconds, int fallBackSeconds, boolean isLost) {
        return await(server, name, seconds, fallBackSeconds, isLost, AgentStatement.NONE);
    }

    @Nullable
    FetchedCall await(
            int server, String name, int seconds, int fallBackSeconds, boolean isLost, AgentStatement statement) {
        return request(server, reconciler -> {
            CompletableFuture<Optional<AgentCall>> answer = new CompletableFuture<>();
            Runnable leave = reconciler.await(
                    new WaitingAgent(
                            reconciler.spelled(StagedFleet.path(name)),
                            name,
                            target -> true,
                            Duration.ofSeconds(fallBackSeconds),
                            statement,
                            target -> true,
                            call -> assertThat(answer.complete(Optional.ofNullable(call)))
                                    .as("the only answer")
                                    .isTrue()),
                    isLost);
            awaitEnd(answer, seconds);
            leave.run();
            return result(answer).map(call -> new FetchedCall(call.input(CODEC, ALL_RIGHTS)));
        });
    }

    /**
     * Returns whether a report counts; null if the server has failed.
     *
     * @param exitCode null for an agent that has fallen back
     */
    @Nullable
    Boolean report(int server, FetchedCall call, @Nullable Integer exitCode) {
        ProgramExit exit = exitCode == null ? null : new ProgramExit(exitCode, "");
        return request(
                server,
                reconciler ->
                        Optional.of(result(reconciler.report(call.path(), call.number(), exit, CODEC, ALL_RIGHTS))));
    }

    private <T> @Nullable T request(int index, Function<AgentDispatcher, Optional<T>> work) {
        RunningServer server = servers.get(index);
        List<T> answer = new ArrayList<>();
        Thread thread = server.process.thread("request", () -> {
            try {
                work.apply(server.reconcilers.named(PUSH)).ifPresent(answer::add);
            } catch (ConfigException | StoreException | CompletionException e) {
                assertThat(FaultKind.of(e instanceof CompletionException ? Objects.requireNonNull(e.getCause()) : e))
                        .as(e.toString())
                        .isNotEqualTo(FaultKind.INTERNAL);
            }
        });
        thread.start();
        SystemCalls.await(thread, Long.MAX_VALUE);
        return answer.isEmpty() ? null : answer.get(0);
    }

    private <T> T result(CompletableFuture<T> answer) {
        awaitEnd(answer, 600);
        assertThat(answer).isDone();
        return answer.join();
    }

    private void awaitEnd(CompletableFuture<?> answer, int seconds) {
        Thread waiting = Thread.currentThread();
        var _ = answer.whenComplete((value, fault) -> SystemCalls.unpark(waiting));
        long end = tree.scheduler.now() + TimeUnit.SECONDS.toNanos(seconds);
        while (!answer.isDone() && tree.scheduler.now() < end) {
            SystemCalls.parkNanos(this, end - tree.scheduler.now());
        }
    }

    void rest(int seconds) {
        tree.scheduler.rest(TimeUnit.SECONDS.toNanos(seconds));
    }
}
