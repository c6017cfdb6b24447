package io.revtree.service.root;

import io.revtree.Commit;
import io.revtree.ConfigTransaction;
import java.util.function.Consumer;

/** The edits of one undo, which find the commit to take back while they run. */
interface UndoEdits extends Consumer<ConfigTransaction> {

    /** Returns the commit that the edits have taken back. */
    Commit undone();
}
