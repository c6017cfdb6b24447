package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.workflow.reconciler.input.LedgerCursor;
import io.revtree.ledger.LedgerProtos.Cursor;
import io.revtree.ledger.LedgerProtos.Header;

/** The position of a ledger in its branch: the cursor, and whether the comparison there has seen all targets. Only reads are thread-safe. */
public final class LedgerPosition {

    private final LedgerCursor stored;
    private LedgerCursor cursor;
    private boolean isIncomplete;
    private boolean savesCursor;

    LedgerPosition(Header header) {
        Cursor at = header.getCursor();
        stored = new LedgerCursor(at.getCommit(), at.getSequence(), at.getSchema(), at.getBirth(), at.getEra());
        cursor = stored;
        isIncomplete = header.getIncomplete();
    }

    public LedgerCursor cursor() {
        return cursor;
    }

    public void moveTo(LedgerCursor next) {
        cursor = next;
    }

    /** Returns whether damage has hidden a part of the tree, so that there may be targets without a record. */
    public boolean isIncomplete() {
        return isIncomplete;
    }

    public void setIncomplete(boolean isDamaged) {
        isIncomplete = isDamaged;
    }

    /** Makes a move of the cursor worth a commit by itself. Otherwise it is not, since the next comparison can repeat it. */
    public void saveCursor() {
        savesCursor = true;
    }

    /** Returns whether the cursor needs a commit, even if nothing else has changed. */
    boolean needsCommit() {
        return savesCursor || !stored.exists() || !stored.schema().equals(cursor.schema());
    }

    void writeTo(Header.Builder header, boolean withCursor) {
        header.setIncomplete(isIncomplete);
        if (withCursor && !cursor.equals(stored)) {
            header.setCursor(Cursor.newBuilder()
                    .setCommit(cursor.commit())
                    .setSequence(cursor.sequence())
                    .setSchema(cursor.schema())
                    .setBirth(cursor.birth())
                    .setEra(cursor.era()));
        }
    }
}
