package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.workflow.reconciler.settings.DeclaredReads;
import io.revtree.ledger.LedgerProtos.Header;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options under which the targets got their last calls, which decide what a driver gets besides the content of the tree. Only reads are
 * thread-safe.
 *
 * <p>Suppose a reconciler is restarted with {@code --read /settings}. No commit has changed a target, but no device has had these settings.
 * {@code OutdatedCalls} sees that by comparing the new options with these, and makes the targets due.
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

    /** Returns the {@code --read} and {@code --refs} of the calls; null for a driver in Java, and for one that only an earlier release has run. */
    public @Nullable DeclaredReads reads() {
        return reads;
    }

    public void setReads(@Nullable DeclaredReads made) {
        reads = made;
    }

    /**
     * Returns whether calls have the native form of {@code --native}. After that option is changed, this keeps its old value until an
     * instance with the new one holds the lease.
     */
    public boolean isNative() {
        return isNative;
    }

    public void setNative(boolean isOn) {
        isNative = isOn;
    }

    /**
     * Returns the sorted fields that some call could not see, because its driver was compiled with an older schema. A field leaves this list
     * when an instance that knows it has made those targets due.
     */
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
