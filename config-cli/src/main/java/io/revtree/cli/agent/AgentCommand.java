package io.revtree.cli.agent;

import io.revtree.ConfigPath;
import io.revtree.cli.admin.reconcile.ProgramEnvironment;
import io.revtree.cli.admin.reconcile.ReconcilerOptions;
import io.revtree.cli.admin.reconcile.UserProgram;
import io.revtree.cli.command.Subcommand;
import io.revtree.cli.credentials.GivenToken;
import io.revtree.cli.terminal.CommandEnd;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.reconciler.internal.engine.ProgramExit;
import io.revtree.service.client.AgentRoutes;
import io.revtree.service.client.Credentials;
import io.revtree.service.request.CallRequest;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code agent} command, which fetches the calls of a reconciler from a server and makes them on this machine. */
@Command(
        name = "agent",
        customSynopsis = "revtree agent RECONCILER PATH [OPTIONS] [-- COMMAND [ARGUMENT...]]",
        description = {
            "Fetch the configuration of this machine from a server, and apply it.",
            "The reconciler must have been created with revtree reconcile --agents, and the token needs the right drive. The command has"
                    + " the same input and exit codes as for reconcile. The agent makes one call at a time, and runs"
                    + " until Ctrl-C, also while the server is down."
        },
        footer = {
            "",
            "Examples:",
            "  revtree agent web /hosts/h1 --out /etc/shop.yaml -- systemctl reload shop",
            "  revtree agent frr /routers/r1 --fall-back 2m -- ./apply.sh",
            "  revtree agent push '/sites/faro/switches/*' -- ./push.sh"
        })
public final class AgentCommand extends Subcommand {
    /** A heap beyond this size is given back to the system, after a large call. */
    private static final long IDLE_HEAP_BYTES = 16 << 20;

    private static final Duration HEAP_INTERVAL = Duration.ofSeconds(30);

    @Parameters(index = "0", paramLabel = "RECONCILER", description = "The name of the reconciler.")
    private String name = "";

    @Parameters(index = "1", paramLabel = "PATH", description = "The target, or a pattern in which * matches any key.")
    private String path = "";

    @Parameters(
            index = "2..*",
            paramLabel = "COMMAND [ARGUMENT...]",
            hideParamSyntax = true,
            description = "The program to run for each call.")
    private List<String> command = List.of();

    @Option(
            names = "--server",
            paramLabel = "URL",
            description = "The URL of the server, such as https://config.example; by default that in REVTREE_SERVER.")
    private @Nullable String server;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "The file with the token, which is read for each request; by default that in REVTREE_TOKEN.")
    private @Nullable String tokenFile;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Write the target to this file before running the command."
                    + " If the command fails, restore the old file and run the command again."
                    + " It is YAML for .yaml and .yml, and otherwise JSON.")
    private @Nullable Path outFile;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            converter = FileMode.Octal.class,
            description = "The mode of that file, such as 640 for a reader in its group;"
                    + " by default the mode that was last given, or 600. Owner and group do not change.")
    private @Nullable FileMode mode;

    @Option(
            names = "--fall-back",
            paramLabel = "TIME",
            converter = ReconcilerOptions.Time.class,
            description = "Apply the last acknowledged state again if no server answers for this time after a call,"
                    + " such as 2m. That state is kept in STATE_DIRECTORY or XDG_STATE_HOME.")
    private Duration fallBack = Duration.ZERO;

    @Override
    protected void run(Output out) {
        List<String> words = spec().commandLine().getParseResult().originalArgs();
        if (command.isEmpty() ? outFile == null : words.indexOf("--") != words.size() - command.size() - 1) {
            throw usage(
                    "write the name, one PATH and the options, then -- and the command; only --out needs no command");
        }
        if (mode != null && outFile == null) {
            throw usage("--mode is the mode of the file of --out; give that too");
        }
        boolean isPattern = ConfigPath.parse(path).segments().contains("*");
        if (isPattern && (outFile != null || !fallBack.isZero())) {
            throw usage("--out and --fall-back are for a single target; give its path instead of a pattern");
        }
        String url = server != null ? server : terminal().variable("REVTREE_SERVER");
        if (url == null) {
            throw usage("no server was given; use --server URL, or set REVTREE_SERVER");
        }
        Credentials token = GivenToken.of(tokenFile, terminal());
        AgentRoutes routes = new AgentRoutes(
                url, token == null ? () -> null : token, new CallRequest(name, path, fallBack, false, outFile != null));
        LocalDriver.Runner program = runner(ProgramEnvironment.of(terminal().environment(), url));
        Path state = stateFolder();
        if (state == null && !fallBack.isZero()) {
            throw usage("--fall-back needs a folder that survives a reboot; set STATE_DIRECTORY");
        }
        // The time-outs of a call and of its report limit the wait for the end.
        try (CommandEnd end = new CommandEnd(Integer.MAX_VALUE);
                WantedFile file = outFile == null
                        ? null
                        : new WantedFile(outFile, mode == null ? null : mode.permissions(), this::log);
                CallJournal journal = state == null || fallBack.isZero() ? null : new CallJournal(state);
                LastCall last = new LastCall(
                        name + " " + ConfigPath.parse(path),
                        isPattern,
                        effects(),
                        hashed(command.toString()).toString(),
                        this::log)) {
            if (state != null) {
                String outPath = outFile == null
                        ? ""
                        : outFile.toAbsolutePath().normalize().toString();
                // The home of a container is new at each start.
                last.keepIn(state, hashed(outPath).toString(), terminal().variable("STATE_DIRECTORY") != null);
                if (journal == null) {
                    warnOfLeftJournal(state);
                }
            }
            if (file != null) {
                last.keepBeside(file);
                file.applyMode();
            }
            log("the agent of " + name + " has started for " + path
                    + (outFile == null ? "; it writes no file" : "; it writes " + outFile) + ", and runs "
                    + (command.isEmpty() ? "no program" : command.get(0)));
            await(
                    new AgentLoop(
                            routes,
                            new LocalDriver(file, program),
                            last,
                            journal,
                            fallBack,
                            AgentClock.until(end),
                            this::log),
                    end);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** The files stay, since the option may be missing by mistake, and they are the only way back. */
    private void warnOfLeftJournal(Path state) {
        List<String> left = CallJournal.filesIn(state);
        if (!left.isEmpty()) {
            log("an earlier start had --fall-back, whose state goes out of date and may have secrets in plain text;"
                    + " give that option again, or delete " + String.join(" ", left));
        }
    }

    private int effects() {
        return (outFile == null ? 0 : AgentStatement.WRITES_FILE)
                | (command.isEmpty() ? 0 : AgentStatement.RUNS_PROGRAM);
    }

    private LocalDriver.Runner runner(Map<String, String> environment) {
        if (command.isEmpty()) {
            return (input, timeout) -> new ProgramExit(0, "");
        }
        UserProgram _ = new UserProgram(command, environment, Duration.ZERO); // refuses a wrong one at the start
        return (input, timeout) -> new UserProgram(command, environment, timeout).runUntilTimeout(input);
    }

    /** Runs the agent in a thread of its own, so that this one can wake it at the end. */
    private static void await(AgentLoop agent, CommandEnd end) {
        CompletableFuture<@Nullable Throwable> ended = new CompletableFuture<>();
        Runnable work = () -> {
            try {
                agent.run();
                ended.complete(null);
            } catch (Throwable e) {
                ended.complete(e);
            }
            end.end();
        };
        new Thread(work, "revtree-agent").start();
        while (!end.isOverWithin(HEAP_INTERVAL)) {
            if (Runtime.getRuntime().totalMemory() > IDLE_HEAP_BYTES) {
                System.gc(); // an idle agent allocates too little to cause a collection
            }
        }
        agent.wake();
        Throwable fault = ended.join();
        if (fault instanceof IOException e) {
            throw unusable(e);
        } else if (fault != null) {
            throw fault instanceof RuntimeException e ? e : new IllegalStateException(fault);
        }
    }

    private static CommandFault unusable(IOException e) {
        return new CommandFault("the agent " + DurableFiles.describe(e) + "; give it a folder that it may write", e);
    }

    private static UUID hashed(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a folder for this target, or null. Its name leaves out the server, whose URL a call may change. */
    private @Nullable Path stateFolder() {
        String own = "agent-" + hashed(name + ConfigPath.parse(path));
        String ofService = terminal().variable("STATE_DIRECTORY");
        if (ofService != null) {
            return Path.of(ofService.split(File.pathSeparator, 2)[0], own);
        }
        String ofUser = terminal().variable("XDG_STATE_HOME");
        if (ofUser != null && Path.of(ofUser).isAbsolute()) {
            return Path.of(ofUser, "revtree", own);
        }
        String home = terminal().variable("HOME");
        return home == null ? null : Path.of(home, ".local", "state", "revtree", own);
    }

    private void log(String text) {
        terminal().errorLineIfOpen("revtree: " + text);
    }
}
