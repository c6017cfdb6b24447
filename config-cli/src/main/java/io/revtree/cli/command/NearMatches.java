package io.revtree.cli.command;

import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.NodeNotFoundException;
import io.revtree.PageRequest;
import io.revtree.RevisionNotFoundException;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.json.Misspelling;
import io.revtree.service.Page;
import io.revtree.service.Place;
import io.revtree.service.TreeState;
import io.revtree.service.request.RefKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Adds "did you mean" to the error for a mistyped key, branch or tag. The library does not, because programs catch these errors in
 * their normal flow. The candidates come from ordinary requests of the caller, so a suggestion shows nothing that rights hide.
 */
public final class NearMatches {

    private static final int CANDIDATES_MAX = 2_000;

    /** The keys that are worth comparing. Each very short key or number is near many others, and long keys are costly. */
    private static final Pattern COMPARED_KEY = Pattern.compile("(?!-?\\d+$).{3,100}");

    private static final Pattern UNKNOWN_REVISION = Pattern.compile("'(.+)' is not a branch, a tag or a commit id.*");

    private NearMatches() {}

    /**
     * Runs requests, and adds a near match to their error.
     *
     * @param tree the tree that gets the requests
     * @param revision the state in which they look for nodes; null for the head
     * @param requests makes the requests
     */
    public static void run(TreeConnection tree, @Nullable String revision, Runnable requests) {
        try {
            requests.run();
        } catch (NodeNotFoundException | RevisionNotFoundException e) {
            throw withMatch(e, tree, revision);
        }
    }

    /**
     * Runs requests on the head, and adds a near match to their error.
     *
     * @param <T> the type of the result
     * @param tree the tree that gets the requests
     * @param requests makes the requests
     * @return their result
     */
    public static <T> T get(TreeConnection tree, Supplier<T> requests) {
        try {
            return requests.get();
        } catch (NodeNotFoundException | RevisionNotFoundException e) {
            throw withMatch(e, tree, null);
        }
    }

    private static RuntimeException withMatch(ConfigException fault, TreeConnection tree, @Nullable String revision) {
        String path = fault.path();
        String message = String.valueOf(fault.getMessage());
        try {
            String near = path == null ? nearRevision(tree, message) : nearNode(tree.at(revision), path);
            return near == null ? fault : new CommandFault(message + "; did you mean " + near + "?", fault);
        } catch (RuntimeException e) {
            return fault; // The error of the command matters more than that of the search.
        }
    }

    private static @Nullable String nearRevision(TreeConnection tree, String message) {
        Matcher unknown = UNKNOWN_REVISION.matcher(message);
        if (!unknown.matches()) {
            return null;
        }
        if (unknown.group(1).equals("HEAD")) {
            return tree.branch();
        }
        List<String> names = new ArrayList<>();
        for (RefKind kind : RefKind.values()) {
            names.addAll(tree.service().refs(kind, "", CANDIDATES_MAX).keySet());
        }
        return Misspelling.nearest(unknown.group(1), names);
    }

    /** Returns a sibling of the first child on a path that is missing; null if none has a similar key. */
    private static @Nullable String nearNode(TreeState state, String path) {
        ConfigPath above = ConfigPath.ROOT;
        for (String segment : state.place(path).path().segments()) {
            ConfigPath next = above.with(segment);
            if (Place.of(state.schema().root(), above).isContainer() && !state.exists(next.toString())) {
                return COMPARED_KEY.matcher(segment).matches() ? nearChild(state, above, segment) : null;
            }
            above = next;
        }
        return null;
    }

    private static @Nullable String nearChild(TreeState state, ConfigPath container, String key) {
        Page<String> keys = state.keys(container.toString(), PageRequest.first(CANDIDATES_MAX));
        // The nearest of only some keys would mislead.
        String near = keys.isLast() ? Misspelling.nearest(key, keys.items()) : null;
        return near == null ? null : container.with(near).toString();
    }
}
