package io.revtree.internal.workflow.apply;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.FaultKind;
import io.revtree.folder.Folder;
import io.revtree.internal.fault.FolderException;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.util.collection.EditOwner;
import io.revtree.internal.workflow.apply.Coverage.Position;
import io.revtree.internal.workflow.apply.Coverage.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * The files of a folder, put together as one hashed tree that has nothing else. It is compared with others by hashes, so nodes that
 * are equal are not read from the store.
 *
 * @param usedPatterns the patterns that have a file
 */
record FileTree(Tree tree, Coverage coverage, Set<String> usedPatterns) {

    private static final int REPORT_EVERY = 1_000;

    private record File(ConfigPath path, List<Step> steps, String pattern, Message message) {}

    /** Checks the files against the patterns, and puts them together with the types of a tree. */
    static FileTree of(Folder folder, Tree types, IntConsumer progress) {
        Coverage coverage = new Coverage(types.context().rootType(), folder.patterns());
        if (coverage.start().isFile() && !folder.files().containsKey("/")) {
            throw unfit(
                    ConfigPath.ROOT,
                    "has a pattern, but no file, and cannot be removed; add its file, or drop the pattern /");
        }
        List<File> files = new ArrayList<>(folder.files().size());
        for (Map.Entry<String, Message> file : folder.files().entrySet()) {
            files.add(file(coverage, ConfigPath.parse(file.getKey()), file.getValue()));
        }
        files.sort(Comparator.comparingInt(file -> file.steps.size()));

        EditOwner owner = new EditOwner();
        Tree tree = types.emptied().ownedBy(owner);
        Set<String> used = new HashSet<>();
        int done = 0;
        for (File file : files) {
            tree = withParent(tree, coverage, file, owner).put(file.path, file.message, false);
            used.add(file.pattern);
            if (++done % REPORT_EVERY == 0 || done == files.size()) {
                progress.accept(done);
            }
        }
        return new FileTree(tree.shared().hash(), coverage, used);
    }

    private static File file(Coverage coverage, ConfigPath path, Message message) {
        List<Step> steps = coverage.steps(path);
        String pattern = steps == null ? null : coverage.at(steps).pattern();
        if (steps == null || pattern == null) {
            throw unfit(
                    path,
                    "has a file, but matches no pattern of the folder (" + String.join(", ", coverage.patterns())
                            + "); add a pattern, or remove the file");
        }
        var _ = coverage.content(path, message, misplaced -> {
            throw unfit(
                    misplaced, "is inside the file of " + path + ", but matches a pattern; give it a file of its own");
        });
        return new File(path, steps, pattern, message);
    }

    /** Returns a tree that has the nodes above a file. Those that the folder covers must come from its other files. */
    private static Tree withParent(Tree tree, Coverage coverage, File file, EditOwner owner) {
        Position position = coverage.start();
        Node node = tree.root();
        int above = file.steps.size() - 1;
        boolean hasParent = true;
        for (int i = 0; i <= above; i++) {
            Step step = file.steps.get(i);
            position = position.below(step.field(), step.key());
            node = Nodes.child(node, step.field(), step.key());
            if (i == above && node != null) {
                throw unfit(file.path, "has two files, whose keys are spelled differently; remove one of them");
            }
            if (i < above && node == null) {
                hasParent = false;
                if (position.isFile() || (position.isCovered() && step.key() != null)) {
                    throw unfit(
                            file.path,
                            "has a file, but the files lack " + Coverage.path(file.steps.subList(0, i + 1))
                                    + " above it; add that node, or remove this file too");
                }
            }
        }
        if (hasParent) {
            return tree;
        }
        Node empty = tree.context().unset(file.steps.get(above - 1).field().type());
        return tree.withRoot(
                Nodes.change(tree.context(), tree.root(), file.steps.subList(0, above), owner, absent -> empty));
    }

    private static FolderException unfit(ConfigPath path, String problem) {
        return new FolderException(FaultKind.INVALID, path.toString(), problem);
    }

    /** Returns these files with another tree. */
    FileTree with(Tree other) {
        return new FileTree(other, coverage, usedPatterns);
    }
}
