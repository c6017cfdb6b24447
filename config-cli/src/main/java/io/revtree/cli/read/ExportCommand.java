package io.revtree.cli.read;

import com.google.protobuf.Message;
import io.revtree.ConfigException;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.FormatConverter;
import io.revtree.cli.format.GitExportNotes;
import io.revtree.cli.proto.Protoc;
import io.revtree.cli.proto.SchemaFolder;
import io.revtree.cli.proto.SchemaSources;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.service.NodeReader;
import io.revtree.service.TreeState;
import io.revtree.service.folder.FolderExport;
import io.revtree.service.git.GitExport;
import io.revtree.service.request.RequestException;
import io.revtree.service.text.Format;
import io.revtree.service.text.Json;
import io.revtree.service.text.Text;
import io.revtree.store.StoreException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code export} command, which prints a subtree as JSON or YAML, writes a folder of files, or prints the history for Git. */
@Command(
        name = "export",
        description = {
            "Print a subtree as JSON or YAML, write it to a folder, or export the history for Git.",
            "The text has the node with everything below it, and import can read it. The folder is for plan and"
                    + " apply.",
            "With --store, the limit is 64 MiB of encoded fields; export a larger tree in parts, or with --dir."
        },
        footer = {
            "",
            "Examples:",
            "  revtree export --at before-upgrade > network.json",
            "  revtree export /devices/olt-01 --format yaml > olt.yaml",
            "  revtree export --dir config --split '/devices/*' --split '/adapters/*'",
            "  revtree export --git | git -C history fast-import"
        })
public final class ExportCommand extends RevealingCommand {

    @Parameters(paramLabel = "PATH", arity = "0..1", description = "The node or container; by default /.")
    private @Nullable String path;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            converter = FormatConverter.class,
            description =
                    "json or yaml; by default json, and yaml with --git. With --dir, new files get the format of the existing ones, or else yaml.")
    private @Nullable Format format;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "Write files into this folder. Files with equal content stay untouched, and those of nodes that are gone are removed.")
    private @Nullable Path directory;

    @Option(
            names = "--split",
            paramLabel = "PATTERN",
            description =
                    "With --dir or --git: the nodes that get a file each, such as / or '/devices/*'. Can be repeated. The default of --dir is in the folder's revtree.yaml; that of --git is the root and the children in its containers.")
    private List<String> patterns = new ArrayList<>();

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description =
                    "With --dir or --git: the name under which the tree remembers what the folder has applied; by default that of the directory.")
    private @Nullable String name;

    @Option(names = "--force", description = "With --dir: overwrite edits in the files that were not applied.")
    private boolean isForced;

    @Option(
            names = "--git",
            description =
                    "Print the history of the branch for git fast-import: each commit with its files and its schema, and the tags.")
    private boolean isForGit;

    @Option(
            names = "--from",
            paramLabel = "REV",
            description = "With --git: the first commit to export; by default the oldest one.")
    private @Nullable String from;

    @Override
    protected boolean isPaged() {
        return directory == null && !isForGit;
    }

    @Override
    protected void run(Output out) {
        if (isForGit) {
            exportHistory(out);
        } else if (from != null) {
            throw usage("--from is for the history; add --git, or read one commit with --at");
        } else if (directory != null) {
            export(directory, out);
        } else if (!patterns.isEmpty() || name != null || isForced) {
            throw usage("--split, --name and --force are for a folder; add --dir DIR");
        } else {
            super.run(out);
        }
    }

    private void exportHistory(Output out) {
        if (directory != null || isForced) {
            throw usage("--git prints a stream and writes no folder; leave out --dir and --force");
        }
        if (revisionRead() != null) {
            throw usage(
                    "--git exports a branch up to its newest commit; leave out --at, and choose with --branch and --from");
        }
        refuseOptionsOfText();
        if (terminal().interactive()) {
            throw usage("the stream of --git is for Git; run git init DIR, and add | git -C DIR fast-import");
        }
        out.exact(GitExport.BEGINNING);
        out.flush();
        try (TreeConnection tree = open()) {
            GitExport.Options options =
                    new GitExport.Options(tree.branch(), from, name, patterns, format == null ? Format.YAML : format);
            SchemaSources sources = new SchemaSources(new Protoc(terminal().environment()));
            GitExport.Result result = GitExport.run(
                    tree.service(),
                    options,
                    schema -> SchemaFolder.texts(sources, schema),
                    ProgressPrinter.of(terminal(), "commit", "commits"),
                    out::exact);
            out.flush();
            GitExportNotes.of(patterns, result).forEach(this::note);
        }
    }

    private void refuseOptionsOfText() {
        if (reveals()) {
            throw usage("a folder is meant for Git, and keeps secrets sealed; leave out --reveal");
        }
        if (isNative()) {
            throw usage(
                    "a folder is for plan and apply, and has no native form; leave out --native, or export one node without --dir");
        }
        if (isEffective()) {
            throw usage(
                    "a folder holds only each node's own values, since apply would copy inherited ones into the node;"
                            + " leave out --effective or --dir");
        }
        if (path != null) {
            throw usage("a folder has patterns instead of a PATH; give each with --split, in quotes if it has a *");
        }
    }

    private void export(Path folder, Output out) {
        refuseOptionsOfText();
        FolderExport.Result result;
        try (TreeConnection tree = open()) {
            TreeState state = state(tree);
            String commit = state.commit().id().toString();
            result = FolderExport.run(
                    folder,
                    new FolderExport.Options(name, patterns, format, isForced),
                    tree.head(),
                    state,
                    tree.service()::at,
                    (named, split, previous) -> keep(named, commit, split, previous),
                    ProgressPrinter.ofFolders(terminal()));
        }
        landed("the folder is written");
        result.lostComments().forEach(file -> note(Text.plain(file) + " has lost comments; review its diff"));
        result.lostFiles().forEach(file -> note(Text.plain(file) + " is deleted, since the tree has no node for it"));
        out.line(Text.count(result.written(), "file", "files") + " written, " + result.removed() + " removed, "
                + result.unchanged() + " unchanged");
    }

    /** Keeps an exported commit from prunes. The export itself only reads, so that it works beside a writer. */
    private void keep(String folder, String commit, List<String> split, List<String> previous) {
        try (TreeConnection tree = openToWrite()) {
            boolean _ = tree.service().keepExport(folder, commit, split, previous);
        } catch (ConfigException | StoreException e) {
            if (e instanceof RequestException refusal
                    && refusal.reason() == RequestException.Reason.CONDITION_FAILED
                    && previous.isEmpty()) {
                throw new CommandFault(e.getMessage() + "; nothing was exported", e);
            }
            note("a prune before the first apply can drop the exported commit, since it cannot be kept: "
                    + e.getMessage());
        }
    }

    @Override
    void print(TreeConnection tree, TreeState state, NodeReader content, Output out) {
        String place = path == null ? "/" : path;
        Json json = new Json(codec(tree, -1));
        if (!state.place(place).isContainer()) {
            out.line(json.whole(content.get(place, -1), format == null ? Format.JSON : format));
            return;
        }
        try (Stream<Message> children = content.list(place, -1)) {
            printList(children.iterator(), json.asFile(false), out);
        }
    }

    private void printList(Iterator<Message> children, Json json, Output out) {
        if (!children.hasNext()) {
            out.line("[]");
        } else if (format == Format.YAML) {
            children.forEachRemaining(child -> out.line(json.yamlElement(child, true)));
        } else {
            for (String start = "["; children.hasNext(); start = "") {
                out.line(start + json.whole(children.next(), Format.JSON) + (children.hasNext() ? "," : "]"));
            }
        }
    }
}
