package io.revtree.cli.completion;

import io.revtree.PageRequest;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.read.LsCommand;
import io.revtree.service.Page;
import io.revtree.service.TreeState;
import java.util.List;
import java.util.stream.Stream;

/** Finds the paths that begin with what the user has typed. */
final class PathCompletion {

    /** Most paths that a shell shows quickly. */
    private static final int PATHS_MAX = 1_000;

    /** Most keys that are read while the user waits. */
    private static final int KEYS_READ_MAX = 10_000;

    private PathCompletion() {}

    /**
     * Returns the paths with one segment completed. If there is only one, the paths below it follow, so that the shell
     * adds no space behind a path that can go on.
     */
    static List<String> of(TreeConnection tree, String typed) {
        String path = typed.isEmpty() ? "/" : typed;
        int slash = path.lastIndexOf('/');
        List<String> found = below(tree, path.substring(0, slash), path.substring(slash + 1));
        if (found.size() != 1) {
            return found;
        }
        return Stream.concat(found.stream(), below(tree, found.get(0), "").stream())
                .toList();
    }

    private static List<String> below(TreeConnection tree, String parent, String begin) {
        List<String> matching = names(tree.head(), parent.isEmpty() ? "/" : parent, begin).stream()
                .filter(name -> name.startsWith(begin))
                .toList();
        return shortened(matching).stream().map(name -> parent + "/" + name).toList();
    }

    /** Returns the names below a place, at least those with a beginning; none if there are too many to wait for. */
    private static List<String> names(TreeState state, String path, String begin) {
        if (!state.place(path).isContainer()) {
            return LsCommand.names(state, path).toList();
        }
        String beforeEscapes = begin.split("%", 2)[0];
        Page<String> keys = state.keys(path, PageRequest.first(KEYS_READ_MAX).beginningWith(beforeEscapes));
        return keys.isLast() ? keys.items() : List.of();
    }

    /** Returns names, or for very many names only their beginnings up to the first character in which they differ. */
    private static List<String> shortened(List<String> names) {
        if (names.size() <= PATHS_MAX) {
            return names;
        }
        String common = names.get(0);
        for (String name : names) {
            while (!name.startsWith(common)) {
                common = common.substring(0, common.length() - 1);
            }
        }
        int length = common.length() + 1;
        return names.stream()
                .map(name -> name.substring(0, Math.min(length, name.length())))
                .distinct()
                .toList();
    }
}
