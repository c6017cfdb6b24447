package io.revtree.cli.read;

import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.Commit;
import io.revtree.ConfigSnapshot.LeafOrigin;
import io.revtree.FieldPath;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.format.FormatOption;
import io.revtree.cli.format.JsonLine;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Style;
import io.revtree.cli.terminal.Table;
import io.revtree.internal.proto.json.FieldValues;
import io.revtree.service.TreeState;
import io.revtree.service.json.OriginJson;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code blame} command, which prints the commit that last set each value of a node. */
@Command(
        name = "blame",
        description = {
            "Print the commit that set each value of a node.",
            "Each line has a field path, then the columns of log, separated by tabs. A list, map, Struct or Any is one line"
                    + " as far as one commit has set all of it.",
            "With --effective, the path of the node that gives the value follows the field path.",
            "A value that may be from a pruned commit has no author, and the next kept commit."
        },
        footer = {"", "Examples:", "  revtree blame /devices/olt-01", "  revtree blame /listeners/web 'routes[2]'"})
public final class BlameCommand extends ReadCommand {

    @Parameters(index = "0", paramLabel = "PATH", description = "The node.")
    private String path = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FIELD",
            description = "Print each leaf at or below this field path, and no others.")
    private @Nullable String field;

    @Option(names = "--whole", description = "Print one line for each list, map, Struct and Any, with its last change.")
    private boolean isWhole;

    @Mixin
    private EffectiveOption effective = new EffectiveOption();

    @Mixin
    private FormatOption format = new FormatOption();

    /** The commit of a line, and the leaves that the line stands for. */
    private record Origin(Commit commit, List<LeafOrigin> leaves) {

        /** Returns the paths of the nodes that give the leaves of an heir. */
        String nodes(String heir) {
            return leaves.isEmpty()
                    ? heir
                    : leaves.stream()
                            .map(leaf -> Objects.requireNonNullElse(leaf.layer(), heir))
                            .distinct()
                            .collect(Collectors.joining(" "));
        }
    }

    @Override
    void read(TreeConnection tree, TreeState own, Output out) {
        TreeState state = effective.of(own);
        if (field != null && isWhole) {
            throw usage("--whole is for all fields of a node; leave out FIELD or --whole");
        }
        List<LeafOrigin> ofField = field == null ? null : leavesOf(field, own, state);
        if (format.isJson()) {
            out.line(JsonLine.of(json -> write(json, state, ofField)));
            return;
        }
        Map<String, Origin> lines = new LinkedHashMap<>();
        if (ofField == null) {
            addFields(state, lines);
        } else {
            ofField.forEach(leaf -> lines.put(leaf.field().toString(), new Origin(leaf.commit(), List.of(leaf))));
        }
        print(lines, state, out);
    }

    /** Returns the leaves at or below a field path, and refuses an unset field. */
    private List<LeafOrigin> leavesOf(String named, TreeState own, TreeState state) {
        List<LeafOrigin> leaves = state.blame(path, FieldPath.parse(named), false);
        if (leaves.isEmpty()) {
            if (!effective.isGiven()) {
                EffectiveOption.noteUnset(own, path, named, this::note);
            }
            throw new CommandFault(
                    path + " " + named + ": is unset; log " + path + " lists the commits that may have cleared it");
        }
        return leaves;
    }

    /** Returns all leaves of the node; null if only its fields are asked for. */
    private @Nullable List<LeafOrigin> allLeaves(TreeState state) {
        return isWhole && !effective.isGiven() ? null : state.blame(path, FieldPath.NODE, false);
    }

    private void write(JsonWriter json, TreeState state, @Nullable List<LeafOrigin> ofField) throws IOException {
        Predicate<Commit> isInexact = commit -> state.isInexact(commit, false);
        if (ofField == null) {
            OriginJson.blame(json, state.blame(path, false, false), allLeaves(state), isInexact);
        } else {
            OriginJson.leaves(json, ofField, isInexact);
        }
    }

    private void print(Map<String, Origin> lines, TreeState state, Output out) {
        Style style = out.style();
        String heir = effective.isGiven() ? state.place(path).path().toString() : path;
        try (Table table = effective.isGiven()
                ? new Table(out, "FIELD", "NODE", "COMMIT", "TIME", "AUTHOR", "MESSAGE")
                : new Table(out, "FIELD", "COMMIT", "TIME", "AUTHOR", "MESSAGE")) {
            lines.forEach((value, origin) -> table.line(style.place(value) + "\t"
                    + (effective.isGiven() ? origin.nodes(heir) + "\t" : "")
                    + (state.isInexact(origin.commit(), false)
                            ? CommitLines.inexactLine(origin.commit(), style)
                            : CommitLines.line(origin.commit(), style))));
        }
    }

    private void addFields(TreeState state, Map<String, Origin> lines) {
        Descriptor type = state.get(path, 0).getDescriptorForType();
        Map<String, Commit> fields = new LinkedHashMap<>();
        state.blame(path, false, false)
                .forEach((name, commit) -> fields.merge(
                        FieldValues.valuePath(type, name),
                        commit,
                        BinaryOperator.maxBy(Comparator.comparing(Commit::time))));
        List<LeafOrigin> all = Objects.requireNonNullElse(allLeaves(state), List.of());
        fields.forEach((name, commit) -> {
            FieldPath place = FieldPath.parse(name);
            List<LeafOrigin> leaves =
                    all.stream().filter(leaf -> leaf.field().startsWith(place)).toList();
            if (isWhole || haveOneOrigin(leaves)) {
                lines.put(name, new Origin(commit, leaves));
            } else {
                addParts(leaves, place.steps().size(), lines);
            }
        });
    }

    /** Adds a line for each greatest part of a value that one commit has set in one node. The paths of the leaves share their first steps. */
    private static void addParts(List<LeafOrigin> leaves, int shared, Map<String, Origin> lines) {
        if (haveOneOrigin(leaves)) {
            FieldPath first = leaves.get(0).field();
            FieldPath place =
                    leaves.size() == 1 ? first : new FieldPath(first.steps().subList(0, shared));
            lines.put(place.toString(), new Origin(leaves.get(0).commit(), leaves));
            return;
        }
        leaves.stream()
                .collect(Collectors.groupingBy(
                        leaf -> leaf.field().steps().get(shared), LinkedHashMap::new, Collectors.toList()))
                .forEach((step, part) -> addParts(part, shared + 1, lines));
    }

    private static boolean haveOneOrigin(List<LeafOrigin> leaves) {
        return leaves.stream()
                .allMatch(
                        leaf -> leaf.commit().id().equals(leaves.get(0).commit().id())
                                && Objects.equals(leaf.layer(), leaves.get(0).layer()));
    }
}
