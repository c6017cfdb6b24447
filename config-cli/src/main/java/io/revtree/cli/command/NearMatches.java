package io.revtree.cli.command;

import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.PageRequest;
import io.revtree.RevisionNotFoundException;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.proto.json.Misspelling;
import io.revtree.service.Page;
import io.revtree.service.TreeState;
import io.revtree.service.TypedPath;
import io.revtree.service.request.RefKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Adds "did you mean" to the error for a mistyped command, key, branch or tag. The library does not, because programs catch these
 * errors in their normal flow. The candidates come from ordinary requests of the caller, so a suggestion shows nothing that rights hide.
 */
public final class NearMatches {

    private static final int CANDIDATES_MAX = 2_000;

    /** The keys that are worth comparing. Each very short key or number is near many others, and long keys are costly. */
    private static final Pattern COMPARED_KEY = Pattern.compile("(?!-?\\d+$).{3,100}");

    /** The labels of the options and parameters that take a revision. */
    private static final Set<String> REVISION_LABELS = Set.of("REV", "COMMIT", "FROM", "TO");

    private NearMatches() {}

    /** Returns the end of the error for a word that is none of the names; empty if no name is near. */
    public static String suggestion(String typed, Collection<String> names) {
        String near = Misspelling.nearest(typed, names);
        return near == null ? "" : "; did you mean " + near + "?";
    }

    /**
     * Returns the error of a command with suggestions in its message, or the same error if there are none.
     *
     * @param fault the error about a missing node or revision
     * @param command the command with its parsed arguments
     * @param reader opens the tree for the search, because the command has closed it
     * @param revision the state in which the command has looked for nodes; null for the head
     * @param suggestsAdd whether the user may have meant to create a missing node
     */
    static RuntimeException addedTo(
            ConfigException fault,
            CommandSpec command,
            Supplier<TreeConnection> reader,
            @Nullable String revision,
            boolean suggestsAdd) {
        String path = fault.path();
        List<String> typed = revisionNames(command);
        if (path == null && typed.isEmpty()) {
            return fault;
        }
        try (TreeConnection tree = reader.get()) {
            String hint =
                    path == null ? question(nearRevision(tree, typed)) : nodeHint(tree.at(revision), path, suggestsAdd);
            return hint.isEmpty() ? fault : new CommandFault(fault.getMessage() + hint, fault);
        } catch (RuntimeException e) {
            return fault; // The error of the command matters more than that of the search.
        }
    }

    private static String question(@Nullable String near) {
        return near == null ? "" : "; did you mean " + near + "?";
    }

    /** Returns the names in the revisions that the user has typed: both sides of {@code A...B}, without {@code ~N}. */
    private static List<String> revisionNames(CommandSpec command) {
        return command.args().stream()
                .filter(argument -> REVISION_LABELS.contains(argument.paramLabel()))
                .flatMap(argument -> argument.originalStringValues().stream())
                .flatMap(revision -> Stream.of(revision.split("\\.{3}", 2)))
                .map(revision -> revision.split("~", 2)[0])
                .filter(name -> !name.isEmpty() && !name.startsWith("/")) // diff takes a path in the place of TO
                .toList();
    }

    /** Returns a branch or a tag that is near the first of the names that does not exist. */
    private static @Nullable String nearRevision(TreeConnection tree, List<String> typed) {
        for (String name : typed) {
            try {
                TreeState _ = tree.at(name);
            } catch (RevisionNotFoundException e) {
                List<String> refs = new ArrayList<>();
                for (RefKind kind : RefKind.values()) {
                    refs.addAll(tree.service().refs(kind, "", CANDIDATES_MAX).keySet());
                }
                return name.equals("HEAD") ? tree.branch() : Misspelling.nearest(name, refs);
            }
        }
        return null;
    }

    /** Returns the suggestions for the first child on a path that is missing; the empty text if there are none. */
    private static String nodeHint(TreeState state, String path, boolean suggestsAdd) {
        ConfigPath above = ConfigPath.ROOT;
        for (String segment : state.place(path).path().segments()) {
            ConfigPath next = above.with(segment);
            if (TypedPath.of(state.schema().root(), above).isContainer() && !state.exists(next.toString())) {
                String near = COMPARED_KEY.matcher(segment).matches() ? nearChild(state, above, segment) : null;
                String creation = (near == null ? "; to" : " To") + " create it, use revtree add " + above;
                return question(near) + (suggestsAdd ? creation : "");
            }
            above = next;
        }
        return "";
    }

    private static @Nullable String nearChild(TreeState state, ConfigPath container, String key) {
        Page<String> keys = state.keys(container.toString(), PageRequest.first(CANDIDATES_MAX));
        // The nearest of only some keys would mislead.
        String near = keys.isLast() ? Misspelling.nearest(key, keys.items()) : null;
        return near == null ? null : container.with(near).toString();
    }
}
