package io.revtree.cli.format;

import io.revtree.internal.proto.value.ChangeLines;
import io.revtree.service.HeirChanges;
import io.revtree.service.TreeService;
import io.revtree.service.text.Text;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Formats the changes of inherited values. Each line begins with a sign or a blank, as those of a diff do. */
public final class HeirLines {
    private HeirLines() {}

    /** Passes on each group as its count and first paths, followed by the change of its first heir. */
    public static void print(@Nullable HeirChanges heirs, TreeService tree, Consumer<String> lines) {
        if (heirs == null) {
            return;
        }
        ChangeLines changes = new ChangeLines(
                tree.codec(), tree::leaves, ChangeLines.Highlighter.NONE, line -> lines.accept("  " + line));
        int unlisted = heirs.count();
        for (HeirChanges.HeirGroup group : heirs.groups()) {
            int unnamed = group.count() - group.paths().size();
            lines.accept(Text.plain(
                    "= effective change of " + Text.count(group.count(), "inheriting node", "inheriting nodes") + ": "
                            + String.join(", ", group.paths()) + (unnamed == 0 ? "" : " and " + unnamed + " more")));
            changes.print(group.change());
            unlisted -= group.count();
        }
        if (unlisted > 0) {
            lines.accept(
                    "= " + Text.count(unlisted, "further node changes", "further nodes change") + " in other ways");
        }
        if (heirs.isPartial()) {
            lines.accept("= nodes that you cannot fully read may change too");
        }
    }
}
