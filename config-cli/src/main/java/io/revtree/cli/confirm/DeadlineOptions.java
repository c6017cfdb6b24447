package io.revtree.cli.confirm;

import io.revtree.status.Deadline;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that give a commit a deadline. */
public final class DeadlineOptions {

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec command;

    @Option(
            names = "--confirm-within",
            paramLabel = "TIME",
            converter = TimeToConfirm.class,
            description = "Roll the commit back unless it is confirmed within this time, such as 10m. With --store, the"
                    + " command waits and asks; with --server, it exits, and you run revtree confirm later.")
    private @Nullable Duration within;

    @Option(
            names = "--confirm-when-applied",
            paramLabel = "RECONCILER",
            description = "Confirm the commit once this reconciler has applied it, and roll it back at once if a target"
                    + " fails permanently. Needs --confirm-within.")
    private @Nullable String reconciler;

    @Option(
            names = "--detach",
            description = "Do not wait for the confirmation; leave the deadline to a running server or reconciler.")
    private boolean isDetached;

    /** Refuses options that have no meaning without a time. */
    public void check() {
        if (within == null && (reconciler != null || isDetached)) {
            throw new ParameterException(
                    command.commandLine(),
                    (reconciler != null ? "--confirm-when-applied" : "--detach")
                            + " needs a deadline; add --confirm-within TIME, such as 10m");
        }
    }

    /** Returns the deadline; null if the commit has none. */
    public @Nullable Deadline deadline() {
        check();
        return within == null ? null : new Deadline(within, reconciler);
    }

    /** Returns the deadline with which a proposal is to land; null for none. */
    public @Nullable Deadline ofProposal() {
        if (isDetached) {
            throw new ParameterException(
                    command.commandLine(),
                    "the deadline of a proposal begins when it lands; give --detach to revtree land");
        }
        return deadline();
    }

    /** Returns whether other processes are to keep the deadline. */
    public boolean isDetached() {
        return isDetached;
    }
}
