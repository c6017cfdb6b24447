package io.revtree.cli.admin.reconcile;

import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.reconciler.DriftCheck;
import io.revtree.reconciler.Driver;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Target;
import io.revtree.reconciler.TargetAbsent;
import io.revtree.reconciler.WaveCheck;
import io.revtree.reconciler.internal.engine.AssignedTarget;
import io.revtree.reconciler.internal.engine.CallInput;
import io.revtree.reconciler.internal.engine.ProgramDriver;
import io.revtree.reconciler.internal.engine.ProgramExit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The translation between the calls of a reconciler and the exit codes of programs. The output of a program goes only to the
 * reconciler, which removes secrets from it before it records or logs it. Thread-safe.
 *
 * @param input makes the stdin of each call
 * @param log takes a line for each success and each kill
 */
record ProgramCalls(CallInput input, Consumer<String> log) {

    /** The exit code of diff and cmp for a difference. */
    private static final int DRIFTED = 1;

    Driver<Message> driver(UserProgram program, ReconcilerOptions options) {
        Integer absentExit = options.absentExit();
        List<String> safeguards = new ArrayList<>(options.safeguards());
        safeguards.add("-- " + program.outline());
        return new ProgramDriver(input, safeguards, target -> {
            ProgramExit exit = run(program, target);
            if (absentExit != null && exit.code() == absentExit) {
                throw new TargetAbsent(exit.error());
            } else if (exit.code() != 0) {
                throw exit.isPermanentFailure() ? new PermanentFailure(exit.error()) : new CommandFault(exit.error());
            }
            String removed = target.movedTo() == null ? " is removed" : " has moved to " + target.movedTo();
            log.accept(target.path() + (target.isRemoved() ? removed : " is applied"));
        });
    }

    DriftCheck<Message> driftCheck(UserProgram program) {
        return target -> {
            ProgramExit exit = run(program, target);
            if (exit.code() == 0) {
                return null;
            }
            if (exit.code() != DRIFTED) {
                throw new CommandFault(exit.error());
            }
            return exit.output().isEmpty() ? "the device differs from the tree" : exit.output();
        };
    }

    static WaveCheck waveCheck(UserProgram program) {
        return targets -> {
            ProgramExit exit =
                    program.run(targets.stream().map(path -> path + "\n").collect(Collectors.joining()));
            if (exit.code() != 0) {
                throw new CommandFault(exit.error());
            }
        };
    }

    private ProgramExit run(UserProgram program, Target<Message> target) throws IOException, InterruptedException {
        AssignedTarget<Message> call = (AssignedTarget<Message>) target;
        JsonObject json = input.of(target, path -> target.view());
        if (call.mayHaveUnfinishedWork()) {
            json.addProperty("note", call.note());
        }
        call.leaveNote(null); // a program that prints none may have done anything
        try {
            return program.run(json + "\n", call::leaveNote);
        } catch (InterruptedException e) {
            log.accept("the command for " + target.path() + " was killed");
            throw e;
        }
    }
}
