package io.revtree.cli.admin.reconcile;

import com.google.protobuf.Message;
import io.revtree.ConfigObserver;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Registration;
import io.revtree.Schema;
import io.revtree.cli.command.KeyFileOption;
import io.revtree.cli.command.OpenTree;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.StoreAddress;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.CommandEnd;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.reconciler.Reconciler;
import io.revtree.reconciler.internal.engine.CallInput;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.root.RootService;
import io.revtree.service.text.Text;
import io.revtree.status.Reconcilers;
import io.revtree.store.StoreUrl;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code reconcile} command, which runs a program for each target until its device has the newest state. */
@Command(
        name = "reconcile",
        customSynopsis = {
            "revtree reconcile RECONCILER PATTERN [OPTIONS] -- COMMAND [ARGUMENT...]",
            "       revtree reconcile RECONCILER PATTERN [OPTIONS] --agents",
            "       revtree reconcile --forget RECONCILER"
        },
        description = {
            "Run a command for each changed node until it succeeds, to bring the tree to devices.",
            "The command is started without a shell, and gets one JSON object on stdin, with the members path, wanted,"
                    + " applied, removed, certain, attempt, number, commit and reads, and sometimes tried, moved_to and"
                    + " moved_from. A removal with moved_to is a rename, so the command should not clear the device."
                    + " Exit code 0 is a success. After 65,"
                    + " the node waits for a change or for revtree retry; after other codes, it is tried again. The end"
                    + " of the output of a failed command is shown by revtree status.",
            "Of several processes with the same name, one works and the others stand by. Each runs until Ctrl-C. It"
                    + " needs the store itself; only --agents and --forget work with --server."
        },
        footer = {
            "",
            "Examples:",
            "  revtree reconcile push '/sites/*/switches/*' -- ./push.sh",
            "  revtree reconcile push '/devices/*' --refs --read /dns --timeout 2m -- python3 push.py",
            "  revtree reconcile push '/devices/*' --waves 1,10%%,100%% --soak 10m -- ./push.sh",
            "  revtree reconcile web '/hosts/*' --refs --agents",
            "  revtree reconcile push '/devices/*' --store 'http://localhost?token=$${env:TOKEN}' -- ./push.sh"
        })
public final class ReconcileCommand extends ServiceCommand {

    /** The log of the reconciler, which has the failures without their secrets. */
    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

    /** The grace of open calls, the wait for their end, and the time to record them. */
    private static final int SECONDS_TO_CLOSE = 25;

    private static final Duration ROLE_INTERVAL = Duration.ofSeconds(1);
    private static final Set<String> OPTIONS_OF_FORGET =
            Set.of("--forget", "--store", "--server", "--token-file", "--branch", "--color", "--stacktrace");

    /** The options that need a process or a program of the reconciler's own. */
    private static final List<String> OPTIONS_OF_PROCESS = List.of(
            "--check",
            "--absent-exit",
            "--identity",
            "--ignoring",
            "--observe",
            "--observe-every",
            "--repair",
            "--listen",
            "--instance",
            "--key-file");

    @Parameters(
            index = "0",
            paramLabel = "RECONCILER",
            description = "The name under which the store keeps its records.")
    private String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PATTERN",
            description = "The targets: a path in which * matches any key.")
    private @Nullable String pattern;

    @Parameters(
            index = "2..*",
            paramLabel = "COMMAND [ARGUMENT...]",
            hideParamSyntax = true,
            description = "The program to run for each target.")
    private List<String> command = List.of();

    @Option(
            names = "--read",
            paramLabel = "PATH",
            description =
                    "Give this node or container to each call, in reads. When it changes, all targets are called again. Repeatable.")
    private List<String> reads = List.of();

    @Option(
            names = "--refs",
            description =
                    "Give each call the nodes that its target refers to, in reads. When one changes, only the targets that"
                            + " refer to it are called again.")
    private boolean readsReferences;

    @Option(
            names = "--listen",
            paramLabel = "[HOST:]PORT",
            description = "Serve /metrics, /healthz and /readyz, without a token; the host is by default 127.0.0.1.")
    private @Nullable String address;

    @Option(
            names = "--agents",
            description = "Let the servers run this reconciler, and hand its calls to revtree agent on each host.")
    private boolean hasAgents;

    @Option(
            names = "--forget",
            description = "Delete all records of the reconciler, which must be stopped first, unless it is for agents.")
    private boolean forgets;

    @Mixin
    private ReconcilerOptions options = new ReconcilerOptions();

    @Mixin
    private WaveOptions waves = new WaveOptions();

    @Mixin
    private KeyFileOption keyFile = new KeyFileOption();

    @Override
    protected void run(Output out) {
        if (forgets) {
            forget();
            return;
        }
        if (hasAgents) {
            registerForAgents();
            return;
        }
        // Without the separator, a pattern that the shell has expanded to names of files would become the command.
        List<String> words = spec().commandLine().getParseResult().originalArgs();
        if (pattern == null || command.isEmpty() || words.indexOf("--") != words.size() - command.size() - 1) {
            throw usage("write the name, one PATTERN in quotes and the options, then -- and the command");
        }
        reconcile(pattern, storeFor("a reconciler"));
    }

    private void forget() {
        if (pattern != null
                || !spec().commandLine().getParseResult().matchedOptions().stream()
                        .map(OptionSpec::longestName)
                        .allMatch(OPTIONS_OF_FORGET::contains)) {
            throw usage("--forget takes only the name of a reconciler, and the store or the server");
        }
        try (TreeConnection tree = openToWrite()) {
            Reconcilers reconcilers = tree.service().reconcilers();
            // The list also has a reconciler whose records are damaged, without a pattern.
            Optional<ForgetNotes> notes = reconcilers.list().stream()
                    .filter(each -> each.name().equals(name) && !each.pattern().isEmpty())
                    .findFirst()
                    .map(ForgetNotes::new);
            if (!notes.map(old -> old.harm(reconcilers))
                    .map(harm -> terminal().askOrWarn(harm, "Forget it?"))
                    .orElse(true)) {
                throw new CommandFault(name + " is not forgotten");
            }
            reconcilers.forget(name);
            note(name + " is forgotten; a reconciler with this name calls every target again"
                    + notes.map(old -> ". It was: revtree " + Text.plain(old.command()))
                            .orElse(""));
        }
    }

    private void registerForAgents() {
        String targets = pattern;
        if (targets == null || !command.isEmpty()) {
            throw usage("--agents takes the name and one PATTERN in quotes; the command belongs to revtree agent");
        }
        for (String option : OPTIONS_OF_PROCESS) {
            if (spec().commandLine().getParseResult().hasMatchedOption(option)) {
                throw usage(
                        "the servers run a reconciler for agents, with their own key file and without programs; leave out "
                                + option);
            }
        }
        String branch;
        try (TreeConnection tree = openToRead()) {
            branch = tree.branch();
        }
        try (OpenTree tree = OpenTree.load(address().store().urlToWrite(), branch, "", null, new ConfigObserver() {})) {
            checkReferences(tree.root().head().schema());
            Reconciler.Builder<Message> builder = Reconciler.builder(tree.root(), name, targets, Message.class);
            options.applyTo(builder);
            waves.applyTo(builder, Map.of());
            builder.registerForAgents(reads, readsReferences);
        }
        note("the servers start " + name + " on the branch " + branch + " within seconds; start revtree agent " + name
                + " PATH for its targets");
    }

    @SuppressWarnings("try") // the gauges only need closing
    private void reconcile(String targets, StoreAddress store) {
        if (options.isSealed() && keyFile.isGiven()) {
            throw usage("--sealed reveals nothing; leave out --key-file");
        }
        Map<String, String> environment = ProgramEnvironment.of(terminal().environment(), store.url());
        UserProgram program = new UserProgram(command, environment, options.timeout());
        Keyring keyring = options.isSealed() ? null : keyFile.read(terminal());
        try (CommandEnd end = new CommandEnd(SECONDS_TO_CLOSE);
                Monitoring monitoring = address == null ? null : new Monitoring(address);
                OpenTree tree =
                        open(store, keyring, monitoring == null ? new ConfigObserver() {} : monitoring.newObserver())) {
            ConfigRoot root = tree.root();
            Schema schema = root.head().schema();
            checkReferences(schema);
            if (keyring != null) {
                keyring.checkOpens(schema.sealingKey());
            }
            ProgramCalls calls = new ProgramCalls(input(root), this::log);
            Reconciler.Builder<Message> builder = Reconciler.builder(root, name, targets, Message.class);
            options.applyTo(builder);
            options.observe(
                    builder,
                    observer -> calls.driftCheck(new UserProgram(List.of(observer), environment, options.timeout())));
            waves.applyTo(builder, environment);
            try (Reconciler reconciler = builder.start(calls.driver(program, options));
                    Registration _ = monitoring == null ? null : monitoring.watch(root, reconciler)) {
                log("started for " + targets + " on the branch " + root.name() + " of " + StoreUrl.parse(store.url())
                        + " at " + CommitLines.shortId(root.head().commit())
                        + (monitoring == null ? "" : ", with metrics and health at port " + monitoring.port()));
                if (keyring == null
                        && !options.isSealed()
                        && !schema.secretFields().isEmpty()) {
                    // Not a refusal: the secrets may all be outside of the targets.
                    LOG.warn(
                            "Reconciler {}: the tree has secrets and no key was given, so targets with secrets will fail;"
                                    + " give --key-file FILE, or --sealed to pass them on encrypted",
                            name);
                }
                await(reconciler, end);
                log("stopping; running calls get ten seconds to finish");
            }
            log("stopped");
        }
    }

    private CallInput input(ConfigRoot root) {
        TreeService service = new RootService(root, false);
        TreeState head = service.at(null);
        List<String> containers =
                reads.stream().filter(path -> head.place(path).isContainer()).toList();
        return new CallInput(service.codec(), reads, containers::contains, readsReferences);
    }

    private void checkReferences(Schema schema) {
        if (readsReferences && !schema.hasRules()) {
            throw usage(
                    "--refs finds nothing in a tree without rules; revtree schema --rules --refers-to declares a reference");
        }
        List<String> layers = schema.layers().entrySet().stream()
                .flatMap(heir -> heir.getValue().stream().map(name -> heir.getKey() + "." + name))
                .filter(schema.references()::containsKey)
                .toList();
        if (readsReferences && !layers.isEmpty()) {
            note("--refs also reads the layers in " + String.join(", ", layers)
                    + ", so a change of a layer calls every target that inherits from it;"
                    + " targets get their inherited values without --refs");
        }
    }

    private OpenTree open(StoreAddress store, @Nullable Keyring keyring, ConfigObserver observer) {
        String branch = Objects.requireNonNullElse(namedBranch(), StoreAddress.MAIN);
        return OpenTree.load(store.urlToWrite(), branch, "", keyring, observer);
    }

    /** Waits for the end of the command, and logs when a standby begins. The reconciler itself logs when it gets the lease. */
    private void await(Reconciler reconciler, CommandEnd end) {
        boolean wasActive = true;
        while (!end.isOverWithin(ROLE_INTERVAL)) {
            boolean isActive = reconciler.isActive();
            if (wasActive && !isActive) {
                log("this instance stands by until it gets the lease");
            }
            wasActive = isActive;
        }
    }

    private void log(String text) {
        LOG.info("Reconciler {}: {}", name, text);
    }
}
