package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.workflow.reconciler.settings.DeclaredReads;
import io.revtree.ledger.LedgerProtos.Header;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The form in which the applied targets got their last calls. If an instance would give them more or another form, they are due again, although
 * no commit has changed them. Only reads are thread-safe.
 */
public final class CallFormat {

    private @Nullable DeclaredReads reads;
    private boolean isNative;
    private List<String> unseenFields;

    CallFormat(Header header) {
        reads = header.hasReads()
                ? new DeclaredReads(
                        List.copyOf(header.getReads().getReadList()),
                        header.getReads().getRefs())
                : null;
        isNative = header.getCallsNative();
        unseenFields = header.getUnseenList();
    }

    /** Returns the reads that the calls have made; null for a driver in Java, and for one that only an earlier release has run. */
    public @Nullable DeclaredReads reads() {
        return reads;
    }

    public void setReads(@Nullable DeclaredReads made) {
        reads = made;
    }

    /** Returns whether calls have the native form. This differs from the setting until an instance with the new setting works. */
    public boolean isNative() {
        return isNative;
    }

    public void setNative(boolean isOn) {
        isNative = isOn;
    }

    /** Returns all {@link CallResult#unseenFields} that have not made their targets due yet, sorted. */
    public List<String> unseenFields() {
        return unseenFields;
    }

    public void addUnseenFields(Collection<String> fields) {
        unseenFields = Stream.concat(unseenFields.stream(), fields.stream())
                .distinct()
                .sorted()
                .toList();
    }

    public void retainUnseenFields(Set<String> fields) {
        unseenFields = unseenFields.stream().filter(fields::contains).toList();
    }

    void writeTo(Header.Builder header) {
        header.setCallsNative(isNative).clearUnseen().addAllUnseen(unseenFields);
        if (reads == null) {
            header.clearReads();
        } else {
            header.getReadsBuilder().clearRead().addAllRead(reads.paths()).setRefs(reads.hasReferences());
        }
    }
}
