package io.revtree.cli.load;

import io.revtree.ConfigPath;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.service.NodeLookup;
import io.revtree.service.Page;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Write;
import io.revtree.service.text.InputFindings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The children of the imported containers for which a directory has no file. An import names them, or with {@code --prune} removes them.
 * They are found by the caller's own reads, so hidden nodes are not among them. For one write.
 */
final class NodesWithoutFile {
    private static final int NAMED_MAX = 5;

    private final NodeLookup state;
    private final InputFindings findings;

    private final List<ConfigPath> containers = new ArrayList<>();

    /** The nodes for which their directory has a skipped entry. */
    private final Set<ConfigPath> skipped = new HashSet<>();

    NodesWithoutFile(NodeLookup state, InputFindings findings) {
        this.state = state;
        this.findings = findings;
    }

    /** Adds an imported container. A skipped entry, such as a subdirectory or a file with a mistyped ending, keeps its node. */
    void addContainer(ConfigPath container, List<Path> skippedEntries) {
        PathDeclaration declared = PathDeclaration.of(state.schema(), container);
        containers.add(container);
        skippedEntries.stream()
                .map(entry -> String.valueOf(entry.getFileName()))
                .flatMap(name -> Stream.of(name, name.replaceFirst("\\.\\w+$", "")))
                .map(declared::canonicalKey)
                .filter(Objects::nonNull)
                .forEach(key -> skipped.add(container.with(key)));
    }

    /**
     * Returns all edits of the import, and adds the advice about the nodes that stay.
     *
     * @param puts the edits of the files
     * @param imported the nodes of the files
     */
    List<Edit> edits(List<Edit> puts, Set<ConfigPath> imported, boolean prunes) {
        if (!prunes) {
            advise(
                    first(NAMED_MAX + 1, imported),
                    "nodes without a file stay: %s; --prune removes those to which nothing refers");
            return puts;
        }
        Map<Boolean, List<ConfigPath>> bySkipped =
                first(Integer.MAX_VALUE, imported).stream().collect(Collectors.partitioningBy(skipped::contains));
        advise(
                bySkipped.getOrDefault(true, List.of()),
                "nodes without a file stay, since a skipped entry has their name: %s; rename or remove that entry");
        List<ConfigPath> nodes = bySkipped.getOrDefault(false, List.of());
        Set<ConfigPath> referred = ReferredNodes.among(nodes, state, puts, imported);
        advise(
                nodes.stream().filter(referred::contains).toList(),
                "nodes without a file stay, since other nodes refer to them: %s; restore their files, or remove the references");
        List<Edit> edits = new ArrayList<>(puts);
        nodes.stream()
                .filter(node -> !referred.contains(node))
                .forEach(node -> edits.add(new Edit.Remove(node.toString())));
        if (edits.size() > state.editsMax()) {
            throw Write.tooManyEdits(edits.size());
        }
        return edits;
    }

    /** Stops at the limit, so a few files in a large container cost a few keys. */
    private List<ConfigPath> first(int limit, Set<ConfigPath> imported) {
        List<ConfigPath> nodes = new ArrayList<>();
        containers.forEach(container -> {
            if (nodes.size() < limit && state.exists(container.toString())) {
                try (Stream<String> keys = state.keys(container.toString())) {
                    keys.map(container::with)
                            .filter(node -> !imported.contains(node))
                            .limit(limit - nodes.size())
                            .forEachOrdered(nodes::add);
                }
            }
        });
        return nodes;
    }

    private void advise(List<ConfigPath> nodes, String text) {
        if (!nodes.isEmpty()) {
            String named = Page.first(nodes, NAMED_MAX).stream()
                    .map(ConfigPath::toString)
                    .collect(Collectors.joining(", ", "", nodes.size() > NAMED_MAX ? " and others" : ""));
            findings.add(AdviceCode.KEEPS_NODES.at(nodes.get(0).toString(), text.replace("%s", named)));
        }
    }
}
