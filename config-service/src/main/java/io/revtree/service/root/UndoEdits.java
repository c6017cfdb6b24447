package io.revtree.service.root;

import io.revtree.Commit;
import io.revtree.ConfigTransaction;
import java.util.function.Consumer;

/** The edits of one undo, which find the commit to reverse while they run. */
interface UndoEdits extends Consumer<ConfigTransaction> {

    /** Returns the commit that the edits have reversed. */
    Commit undone();
}
