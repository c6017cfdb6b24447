package io.revtree.service.agent;

import com.google.gson.JsonObject;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.FaultKind;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.reconciler.internal.agent.AgentCall;
import io.revtree.reconciler.internal.agent.AgentDispatcher;
import io.revtree.reconciler.internal.agent.AgentReconcilers;
import io.revtree.reconciler.internal.agent.WaitingAgent;
import io.revtree.reconciler.internal.engine.ProgramExit;
import io.revtree.service.access.Permit;
import io.revtree.service.request.CallReport;
import io.revtree.service.request.CallRequest;
import io.revtree.service.request.RequestException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The reconcilers that a server runs, and the two operations of their agents. Thread-safe. */
public final class AgentService implements AutoCloseable {

    private final ConfigRoot root;
    private final JsonCodec codec;
    private final AgentReconcilers reconcilers;

    public AgentService(ConfigRoot root, JsonCodec codec) {
        this.root = root;
        this.codec = codec;
        this.reconcilers = new AgentReconcilers(root);
    }

    /** Runs the reconcilers from now on, also while no agent waits. */
    public void start() {
        reconcilers.start();
    }

    /**
     * Lets an agent wait for a call.
     *
     * @param isPresent returns whether its connection and its login still hold
     * @param answer gets the call, or null for none, once and in any thread. It must be quick, and must not throw
     * @return an action that ends the wait
     */
    public Runnable await(
            Permit permit,
            CallRequest request,
            AgentStatement statement,
            BooleanSupplier isPresent,
            Consumer<@Nullable Delivery> answer) {
        AgentDispatcher reconciler = reconciler(permit, request.reconciler());

        DriveRights rights = rights(permit, request.reconciler(), reconciler);
        ConfigPath asked = reconciler.spelled(request.path());
        ConfigPath targets = WaitingAgent.isPattern(asked)
                ? reconciler.spelled(rights.narrowed(asked).toString())
                : asked;
        rights.require(targets);
        if (request.isLost() && WaitingAgent.isPattern(targets)) {
            throw RequestException.malformed(
                    "an agent can report a lost state only for a single target; give its path instead of a pattern");
        }
        checkReads(request, reconciler.hasReads());
        Supplier<DriveRights> current = () -> rights(permit.now(), request.reconciler(), reconciler);
        return reconciler.await(
                new WaitingAgent(
                        targets,
                        permit.caller().name(),
                        WaitingAgent.isPattern(targets) ? rights.drives() : target -> true,
                        request.fallBack(),
                        statement,
                        target -> isPresent.getAsBoolean()
                                && current.get().drives().test(target),
                        call -> answer.accept(call == null ? null : new Delivery(reconciler, request, call, current))),
                request.isLost());
    }

    private static void checkReads(CallRequest request, boolean hasReads) {
        if (request.isWantedOnly() && hasReads) {
            throw RequestException.unfit("the calls of the reconciler " + request.reconciler()
                    + " include other nodes (reads), which the agent's file would lack;"
                    + " leave out --out, and let a program write the file");
        }
    }

    /** Records a report. The result completes once that is stored, and fails with a conflict if the report does not count. */
    public CompletableFuture<Void> report(Permit permit, CallReport report) {
        AgentDispatcher reconciler = reconciler(permit, report.reconciler());
        ConfigPath target = reconciler.spelled(report.path());
        if (WaitingAgent.isPattern(target)) {
            throw RequestException.malformed("a report needs the path of its call, not a pattern");
        }
        DriveRights rights = rights(permit, report.reconciler(), reconciler);
        rights.require(target);
        ProgramExit exit = report.exitCode() == null
                ? null
                : new ProgramExit(report.exitCode(), report.output().strip());
        return reconciler
                .report(target.toString(), report.number(), exit, codec, rights)
                .thenAccept(counts -> {
                    if (!counts) {
                        throw new ReconcilerException(
                                FaultKind.CONFLICT,
                                "call " + report.number() + " for " + target
                                        + " is not open, so the report does not count; wait for the next call");
                    }
                });
    }

    private AgentDispatcher reconciler(Permit permit, String name) {
        if (!permit.isAdmin() && permit.drivePatterns(name).isEmpty()) {
            throw permit.hasPolicy()
                    ? permit.refusal("drive any target of the reconciler " + name)
                    : RequestException.forbidden("only admins drive targets on a server without an access file; grant "
                            + permit.caller().name()
                            + " the right drive in one, and give it to revtree serve --access");
        }
        return reconcilers.named(name);
    }

    private DriveRights rights(Permit permit, String name, AgentDispatcher reconciler) {
        String branch = reconciler.branch();
        return new DriveRights(permit, name, (branch.equals(root.name()) ? root : root.branch(branch)).head());
    }

    /** Ends all waits, and refuses further requests. */
    @Override
    public void close() {
        reconcilers.close();
    }

    /** A call that is recorded as open, on its way to the agent. For one thread at a time. */
    public final class Delivery {
        private final AgentDispatcher reconciler;
        private final CallRequest request;
        private final AgentCall call;
        private final Supplier<DriveRights> rights;

        private Delivery(
                AgentDispatcher reconciler, CallRequest request, AgentCall call, Supplier<DriveRights> rights) {
            this.reconciler = reconciler;
            this.request = request;
            this.call = call;
            this.rights = rights;
        }

        /** Reads the input under the caller's present rights, and audits its secrets. */
        public JsonObject input() {
            checkReads(request, call.hasReads());
            DriveRights present = rights.get();
            JsonObject input;
            try {
                input = call.input(codec, present);
            } catch (InvalidPathException
                    | NodeNotFoundException e) { // the agent's own path is not at fault, so it must not give up
                throw new ReconcilerException(
                        FaultKind.CONFLICT,
                        "a read of the call does not fit the schema; an admin can replace it with revtree reconcile --agents: "
                                + e.getMessage());
            } catch (LimitExceededException e) {
                throw "/".equals(e.path())
                        ? new LimitExceededException(
                                call.path(),
                                "the call is too large for the server's heap; raise that with java -Xmx, or use smaller targets and reads")
                        : e;
            }
            if (request.isWantedOnly()) {
                FileHints.addTo(input, call, codec);
            }
            call.revealed()
                    .forEach(path -> present.permit()
                            .audit()
                            .record(
                                    "reveal",
                                    new TreeMap<>(Map.of(
                                            "path",
                                            path,
                                            "depth",
                                            -1,
                                            "commit",
                                            call.commit().toString(),
                                            "reconciler",
                                            request.reconciler()))));
            return input;
        }

        /** Fails the call, because the agent does not get it. */
        public void fail(Throwable fault) {
            reconciler.undelivered(call, fault);
        }
    }
}
