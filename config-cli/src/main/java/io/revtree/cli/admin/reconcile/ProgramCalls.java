package io.revtree.cli.admin.reconcile;

import com.google.protobuf.Message;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.reconciler.DriftCheck;
import io.revtree.reconciler.Driver;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Target;
import io.revtree.reconciler.WaveCheck;
import java.io.IOException;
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

    /** EX_DATAERR of sysexits.h. */
    private static final int PERMANENT = 65;

    /** The exit code of diff and cmp for a difference. */
    private static final int DRIFTED = 1;

    Driver<Message> driver(UserProgram program) {
        return target -> {
            UserProgram.Exit exit = run(program, target);
            if (exit.code() != 0) {
                throw exit.code() == PERMANENT ? new PermanentFailure(error(exit)) : new CommandFault(error(exit));
            }
            String removed = target.movedTo() == null ? " is removed" : " has moved to " + target.movedTo();
            log.accept(target.path() + (target.isRemoved() ? removed : " is applied"));
        };
    }

    DriftCheck<Message> driftCheck(UserProgram program) {
        return target -> {
            UserProgram.Exit exit = run(program, target);
            if (exit.code() == 0) {
                return null;
            }
            if (exit.code() != DRIFTED) {
                throw new CommandFault(error(exit));
            }
            return exit.output().isEmpty() ? "the device differs from the tree" : exit.output();
        };
    }

    static WaveCheck waveCheck(UserProgram program) {
        return targets -> {
            UserProgram.Exit exit =
                    program.run(targets.stream().map(path -> path + "\n").collect(Collectors.joining()));
            if (exit.code() != 0) {
                throw new CommandFault(error(exit));
            }
        };
    }

    private UserProgram.Exit run(UserProgram program, Target<Message> target) throws IOException, InterruptedException {
        try {
            return program.run(input.of(target));
        } catch (InterruptedException e) {
            log.accept("the command for " + target.path() + " was killed");
            throw e;
        }
    }

    private static String error(UserProgram.Exit exit) {
        return "exit code " + exit.code() + (exit.output().isEmpty() ? "" : ": " + exit.output());
    }
}
