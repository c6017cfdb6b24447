package io.revtree.cli.infer;

import io.revtree.cli.command.StoreAddress;
import io.revtree.cli.command.TreeAddress;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.Terminal;
import io.revtree.service.TreeHead;
import io.revtree.service.request.Passage;
import io.revtree.service.request.RequestException;
import io.revtree.service.shape.InferredNames;
import io.revtree.service.text.Text;
import io.revtree.service.value.Arguments;
import io.revtree.status.ReconcilerStatus;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The commands that store an inferred schema and its input, as lists on stderr. Each command succeeds as it is printed. The heading of a
 * list names whatever the user must supply or wait for. Used once.
 */
public final class NextCommands {
    private static final String UNKNOWN_KEY_FILE = " --key-file KEY_FILE";

    private final Terminal terminal;
    private final CommandSpec running;
    private final boolean isAtStore;
    private final UnaryOperator<String> onTree;
    private final UnaryOperator<String> onBranch;

    /** The heading and the commands of the list that is not printed yet. */
    private final Set<String> conditions = new LinkedHashSet<>();

    private final List<String> commands = new ArrayList<>();

    private boolean isProposed;

    /** The file that a printed {@code keygen} makes; null if none is printed. */
    private @Nullable String newKey;

    /**
     * @param running the command whose options for keys and reviews carry over
     * @param address that of the tree; null for a tree that does not exist yet
     * @param onTree makes a command for the same tree of its arguments
     * @param onBranch does the same for the branch
     */
    public NextCommands(
            Terminal terminal,
            CommandSpec running,
            @Nullable TreeAddress address,
            UnaryOperator<String> onTree,
            UnaryOperator<String> onBranch) {
        this.terminal = terminal;
        this.running = running;
        this.isAtStore = address == null || address instanceof StoreAddress;
        this.onTree = onTree;
        this.onBranch = onBranch;
    }

    /** Returns the path of a file as an argument that no command takes for an option. */
    static String path(Object file) {
        String name = file.toString();
        return Arguments.quoted(name.startsWith("-") ? "./" + name : name);
    }

    /** Begins a list of commands that have a condition, such as "once the proposal is approved". */
    public void given(String condition) {
        print();
        conditions.add(condition);
    }

    /** Adds a command for the branch. */
    void add(String arguments) {
        commands.add(onBranch.apply(arguments));
    }

    /** Adds a command that writes nodes. Only a dry run of it would tell whether they are protected. */
    void addWrite(String arguments) {
        mentionProtection();
        add(arguments + (isProposed ? " --propose" : ""));
    }

    /** Adds the command for a folder. Without the private key, a stored value that was sealed in its file too would be a conflict. */
    void addApply(String folder, boolean hasResealedValues) {
        String keyFile = hasResealedValues ? keyFile() : "";
        explain(keyFile);
        addWrite("apply " + path(folder) + keyFile);
    }

    private void mentionProtection() {
        if (!isAtStore && !isProposed) {
            conditions.add("with --propose for a change of protected nodes");
        }
    }

    /** Adds the commands that create a tree. */
    void addInit(ExtendedSchema schema) {
        add("init --schema net.proto --root " + SchemaExtender.ROOT + sealWith(schema));
    }

    /** Prints the migrations that the input of an import needs. */
    public void printMigration(ExtendedSchema schema, TreeConnection tree) {
        addChange(schema, null, tree);
        print();
    }

    /**
     * Adds the commands that store a schema, with a second migration if it needs one.
     *
     * @param saved the file that has the schema already; null for none
     */
    void addChange(ExtendedSchema schema, @Nullable String saved, TreeConnection tree) {
        TreeHead head = tree.head();
        boolean reseals = schema.has(InferenceNote.RESEALED);
        SchemaTrial trial = SchemaTrial.of(
                schema,
                head,
                Passage.of(isSet("--override"), isSet("--propose")),
                reseals && isAtStore && carried("--key-file").isEmpty());
        isProposed = trial.passage() == Passage.PROPOSAL;
        if (trial.obstacle() != null) {
            terminal.errorLine("revtree: a dry run with the new schema has failed: " + Text.plain(trial.obstacle()));
            conditions.add("once that is resolved");
            mentionProtection();
        }
        String file = saved == null ? addInference(schema) : saved;
        String keyFile = reseals ? keyFile() : "";
        String verb = schema.needsMigration() ? "migrate" : "schema";
        addCommit(verb + " --schema " + path(file) + sealWith(schema), keyFile, trial.mayWait(), tree);
        if (schema.has(InferenceNote.RENAMED_LATER)) {
            addCommit("migrate --schema " + addInference(schema), "", trial.mayWait(), tree);
        }
    }

    /** Adds the command that extends the stored schema anew, and returns the file that it writes. */
    String addInference(ExtendedSchema schema) {
        String infer = "infer --extend " + schema.arguments();
        if (schema.isOneFile()) {
            commands.add(onBranch.apply(infer) + " > extended.proto");
            return "extended.proto";
        }
        add(infer + " --descriptor-set extended.desc");
        return "extended.desc";
    }

    /** Adds a commit or a proposal. Reconcilers pause only for the landing, since a review can take days. */
    private void addCommit(String arguments, String keyFile, boolean mayWait, TreeConnection tree) {
        String landing = onBranch.apply(arguments + keyFile + (isSet("--override") ? " --override" : ""));
        if (isProposed) {
            explain(keyFile);
            add(arguments + keyFile + " --propose");
            given("once the proposal has its approvals, and with its id in place of ID");
            landing = onTree.apply("land ID" + keyFile);
        }
        explain(keyFile);
        List<String> reconcilers = mayWait ? runningReconcilers(tree) : List.of();
        reconcilers.forEach(name -> commands.add(onTree.apply("pause " + name)));
        commands.add(landing);
        if (!reconcilers.isEmpty()) {
            given("once the drivers fit the new schema");
            reconcilers.forEach(name -> commands.add(onTree.apply("resume " + name)));
        }
    }

    /** Returns the reconcilers of the branch that are not paused, and adds the conditions that a pause does not meet. */
    private List<String> runningReconcilers(TreeConnection tree) {
        try {
            List<ReconcilerStatus> all = tree.service().reconcilers().list().stream()
                    .filter(status -> status.branch().equals(tree.branch()))
                    .toList();
            if (tree.service().confirmations().unconfirmed().stream()
                    .anyMatch(waiting -> waiting.branch().equals(tree.branch()))) {
                conditions.add("once no commit waits for confirmation");
            }
            if (all.stream()
                    .anyMatch(status -> status.rollouts() != null
                            && !status.rollouts().open().isEmpty())) {
                conditions.add("once no roll-out is open");
            }
            return all.stream()
                    .filter(status -> status.paused() == null)
                    .map(status -> Arguments.quoted(status.name()))
                    .toList();
        } catch (RequestException e) {
            conditions.add("with the reconcilers paused"); // the caller may not see them
            return List.of();
        }
    }

    /** Returns the option that lets a command reveal secrets. A server has its own key. */
    private String keyFile() {
        String option = newKey != null && isAtStore ? " --key-file " + newKey : carried("--key-file");
        boolean isKnown = !option.isEmpty() || !isAtStore || terminal.variable("REVTREE_KEY_FILE") != null;
        return isKnown ? option : UNKNOWN_KEY_FILE;
    }

    private void explain(String keyFile) {
        if (keyFile.equals(UNKNOWN_KEY_FILE)) {
            conditions.add("with the file of the tree's private key in place of KEY_FILE");
        }
    }

    /** Returns the option for the first secret of a tree, and adds the command that makes its key unless the user has named one. */
    private String sealWith(ExtendedSchema schema) {
        if (!schema.needsFirstKey()) {
            return "";
        }
        String option = carried("--seal-with");
        if (!option.isEmpty()) {
            return option;
        }
        String file = InferredNames.numbered(
                        "net", "_", name -> !Files.exists(Path.of(name + ".key"), LinkOption.NOFOLLOW_LINKS))
                + ".key";
        commands.add(terminal.command() + " keygen " + file);
        newKey = file;
        return " --seal-with " + file;
    }

    private boolean isSet(String name) {
        OptionSpec option = running.findOption(name);
        return option != null && Boolean.TRUE.equals(option.getValue());
    }

    /** Returns an option of the running command with its file, behind a blank; empty if it is not given. */
    private String carried(String name) {
        OptionSpec option = running.findOption(name);
        return option == null || option.originalStringValues().isEmpty()
                ? ""
                : " " + name + " " + path(option.originalStringValues().get(0));
    }

    /** Prints the commands since the last list, if there are any. */
    void print() {
        if (!commands.isEmpty()) {
            String heading = conditions.isEmpty() ? "" : String.join(", and ", conditions) + ", ";
            ExtendedSchema.list(heading + "the next commands are", commands, terminal);
            conditions.clear();
            commands.clear();
        }
    }
}
