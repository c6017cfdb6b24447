package io.revtree.cli.read;

import com.google.protobuf.Message;
import io.revtree.FoundNode;
import io.revtree.cli.command.StoreAddress;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Table;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.NodeReader;
import io.revtree.service.TextMatches;
import io.revtree.service.TreeState;
import io.revtree.service.request.Search;
import io.revtree.service.request.TextSearch;
import io.revtree.service.table.TableExport;
import io.revtree.service.text.Text;
import io.revtree.service.value.ValueFilter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code find} command, which prints the nodes that match a pattern and conditions, or that have a text. */
@Command(
        name = "find",
        description = {
            "Print the nodes that match a pattern and conditions, or that contain a text.",
            "Each node is one line: the path, a tab, and the node's own fields.",
            "With --text, print the nodes that have a text in a key or in a value at any depth: the path, the field"
                    + " and its value, separated by tabs."
        },
        footer = {
            "",
            "PATTERN is a path in which * matches one segment and ** any number of them.",
            "",
            "Examples:",
            "  revtree find '/devices/*' vlan=7 labels.site=Faro",
            "  revtree find '/devices/*' 'vlan>100' 'id~^olt-' --format csv --columns id,vlan,labels.site",
            "  revtree find '/devices/*/ports/*' label=null",
            "  revtree find '/listeners/*' 'routes[*].cluster=web'",
            "  revtree find '/hosts/*' --format ansible --group-by groups",
            "  revtree find --text 07-11 /devices"
        })
public final class FindCommand extends RevealingCommand {

    private static final int MATCHES_AT_ONCE = 1_000;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "PATTERN",
            description =
                    "The paths to search. With --text, the path of one place, which is searched with everything below it; by default the whole tree.")
    private @Nullable String pattern;

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "FIELD=VALUE",
            description =
                    "A field and its value, written as for set. Instead of =, you can use any of != < <= > >=, or ~ before a"
                            + " regular expression (RE2)."
                            + " [*] stands for any element, and the value null finds nodes without the field.")
    private List<String> arguments = List.of();

    @Option(
            names = "--text",
            paramLabel = "TEXT",
            description = "Search for a part of any key or value, in upper or lower case. No character is special.")
    private @Nullable String text;

    @Option(
            names = "--format",
            paramLabel = "csv|ansible",
            description =
                    "csv prints a table with one node a row, which import reads. ansible prints a dynamic inventory, with effective and native values.")
    private @Nullable String format;

    @Option(
            names = "--columns",
            paramLabel = "FIELD",
            split = ",(?![^\\[]*])",
            splitSynopsisLabel = ",",
            description =
                    "The fields of the table, or _path; by default the key or the path, and all fields with values except secrets.")
    private List<String> columns = List.of();

    @Option(
            names = "--group-by",
            paramLabel = "FIELD",
            description = "With --format ansible: each value of this field is a group of the host. It can be repeated.")
    private List<String> groupBy = List.of();

    @Option(
            names = "--templates",
            description =
                    "With --format ansible: let Ansible evaluate stored texts, so that their writers can run code on the controller.")
    private boolean allowsTemplates;

    @Option(
            names = "--omit-secrets",
            description =
                    "With --format ansible: leave out each variable that has a secret, and name it on stderr. A task that uses it fails.")
    private boolean omitsSecrets;

    private boolean isInventory() {
        return "ansible".equalsIgnoreCase(format);
    }

    @Override
    boolean impliesEffective() {
        return isInventory();
    }

    @Override
    void print(TreeConnection tree, TreeState state, NodeReader content, Output out) {
        boolean isTable = format == null ? !columns.isEmpty() : format.equalsIgnoreCase("csv");
        if ((isTable || isInventory()) ? text != null : format != null) {
            throw usage("the formats are csv and ansible, for a PATTERN without --text");
        }
        if (isInventory() ? !columns.isEmpty() : allowsTemplates || !groupBy.isEmpty()) {
            throw usage("--columns needs --format csv, and --group-by and --templates need --format ansible");
        }
        if (omitsSecrets && (reveals() || !isInventory())) {
            throw usage(
                    isInventory()
                            ? "--omit-secrets leaves out what --reveal prints; give one of them"
                            : "--omit-secrets needs --format ansible");
        }
        if ((isNative() || reveals()) && text != null) {
            throw usage("--text prints no nodes; leave out --native and --reveal");
        }
        if (text != null) {
            if (!arguments.isEmpty() || (pattern != null && pattern.contains("*"))) {
                throw usage(
                        "--text searches one place with everything below it; give a path without * and without FIELD=VALUE");
            }
            try (Table table = new Table(out, "PATH", "FIELD", "VALUE")) {
                printMatches(state, text, pattern == null ? "/" : pattern, table);
            }
            return;
        }
        if (pattern == null) {
            throw usage("give a PATTERN such as '/**', or --text TEXT");
        }
        Search search = new Search(pattern, arguments, null);
        if (isInventory()) {
            Function<FoundNode, Message> values = reveals() ? new SharedSecrets(content)::revealed : FoundNode::message;
            AnsibleInventory inventory = new AnsibleInventory(
                    state, tree.service().nativeCodec(0), groupBy, allowsTemplates, reveals(), omitsSecrets);
            try (Stream<FoundNode> nodes = state.find(search)) {
                nodes.forEach(node -> inventory.add(node.path(), values.apply(node)));
            }
            inventory.addDefaults(pattern, values);
            if (revisionRead() == null) {
                inventory.notesOnWaves(tree, pattern).forEach(this::note);
            }
            // Only a terminal needs the search for control characters, which takes a tenth of the time.
            inventory.print(terminal().interactive() ? out::line : line -> out.exact(line + "\n"), this::note);
            return;
        }
        if (!isEffective()) {
            Optional.ofNullable(ValueFilter.noteOnInheritable(arguments, pattern, state.schema()))
                    .ifPresent(this::note);
        }
        UnaryOperator<FoundNode> shown = reveals() ? revealed(state, content, search) : UnaryOperator.identity();
        if (isTable) {
            TableExport table = new TableExport(state, pattern, columns, isNative(), () -> state.find(search));
            if (format == null && out.style().isForReader()) {
                printColumns(table, shown, out);
            } else {
                table.write(
                        shown,
                        terminal().interactive()
                                ? row -> out.line(Text.plain(row).stripTrailing())
                                : out::exact);
            }
            if (isNative() && table.hasGuardedCell()) {
                note(
                        "cells that a spreadsheet would take for formulas begin with an added '; without --format csv, they are exact");
            }
            return;
        }
        JsonCodec codec = codec(tree, 0).asFile(false);
        try (Stream<FoundNode> nodes = state.find(search);
                Table table = new Table(out, "PATH", "FIELDS")) {
            nodes.map(shown).forEach(node -> table.line(node.path() + "\t" + codec.line(node.message())));
        }
    }

    private static void printColumns(TableExport export, UnaryOperator<FoundNode> shown, Output out) {
        try (Table table =
                new Table(out, export.headings().stream().map(Text::cell).toArray(String[]::new))) {
            export.forEachRow(
                    shown, cells -> table.line(cells.stream().map(Text::cell).collect(Collectors.joining("\t"))));
        }
    }

    /** Returns the function that gives a found node its plain secrets. */
    private UnaryOperator<FoundNode> revealed(TreeState state, NodeReader content, Search search) {
        UnaryOperator<FoundNode> plain = node -> new FoundNode(node.path(), content.get(node.path(), 0));
        if (!isEffective() || address() instanceof StoreAddress) {
            return plain;
        }
        // A server can refuse the inherited secret of any node, and then nothing must be printed.
        try (Stream<FoundNode> nodes = state.find(search)) {
            Map<String, FoundNode> all = nodes.collect(Collectors.toMap(FoundNode::path, plain));
            return node -> all.getOrDefault(node.path(), node);
        }
    }

    private static void printMatches(TreeState state, String text, String path, Table table) {
        String after = null;
        do {
            TextMatches part = state.search(new TextSearch(text, path, after), MATCHES_AT_ONCE);
            part.items()
                    .forEach(match -> table.line(
                            match.path() + "\t" + Text.cell(match.field()) + "\t" + Text.cell(match.value())));
            after = part.after();
        } while (after != null);
    }
}
