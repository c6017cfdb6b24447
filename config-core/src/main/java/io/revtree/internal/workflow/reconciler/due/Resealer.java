package io.revtree.internal.workflow.reconciler.due;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.check.secrets.CopySealer;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.diff.DetachedNode;
import io.revtree.internal.workflow.reconciler.input.LedgerCursor;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.ReadResult;
import io.revtree.internal.workflow.reconciler.input.TargetInput;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.store.BlobId;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * The translation of a ledger across a commit that changes bytes but no values: a rekeying, the marking of a secret, or the rewrite of a
 * migration. The recorded digests are translated, so that no target becomes due. The recorded copies of targets are sealed anew, so that the
 * ledger keeps no old key and no plain secret. Not thread-safe.
 */
public final class Resealer {

    /** The digest for a state from before a migration that could not be translated. Its old digest might now match other values. */
    private static final ByteString OF_OTHER_ERA = ByteString.copyFromUtf8("~");

    public static final String REMOVED_TEXT = "the text was removed, because secrets have been marked since";

    private final Repository repository;
    private final Timeline timeline;

    private final Recodings recodings;
    private boolean hasSealed;

    public Resealer(Repository repository, Timeline timeline) {
        this.repository = repository;
        this.timeline = timeline;
        this.recodings = new Recodings(timeline);
    }

    /**
     * Returns an input in which each digest that was true before a resealing or a rewrite is replaced by the one that is true after it.
     *
     * @param sequence the sequence of the commit which the digests are true for; negative if the head does not descend from it
     * @param era the era of the same commit
     */
    public TargetInput translated(String path, TargetInput input, long sequence, int era) {
        return new TargetInput(
                translated(input.digest(), ConfigPath.parse(path), state -> state.digest(path), sequence, era),
                translated(input.reads(), sequence, era));
    }

    /** Does the same for a result. */
    public CallResult translated(String path, CallResult result, long sequence, int era) {
        return result.withDigests(
                input -> translated(path, input, sequence, era), reads -> translated(reads, sequence, era));
    }

    private List<ReadResult> translated(List<ReadResult> reads, long sequence, int era) {
        return reads.stream()
                .map(old -> old.read().isOfReferences()
                        ? old
                        : new ReadResult(
                                old.read(),
                                translated(
                                        old.digest(),
                                        old.read().path(),
                                        state -> state.digest(old.read()),
                                        sequence,
                                        era)))
                .toList();
    }

    /** Takes a digest through each recoding before which the tree had just that digest. If it had another one, the target was due anyway. */
    private ByteString translated(
            ByteString old, ConfigPath place, Function<CommitState, ByteString> digests, long sequence, int era) {
        ByteString digest = old;
        int reached = era;
        try {
            for (CommitStep step : sequence < 0 ? List.<CommitStep>of() : recodings.after(sequence, era)) {
                if (step.before().era() == reached && digest.equals(digests.apply(step.before()))) {
                    // The digest of damage must never be recorded as applied, or any later damage would count as
                    // applied too.
                    ByteString next = digests.apply(step.after());
                    digest = next.equals(Read.DAMAGED) ? digest : next;
                    reached = next.equals(Read.DAMAGED) ? reached : step.after().era();
                }
            }
        } catch (CorruptObjectException | PrunedRevisionException e) {
            // The target becomes due, which is safe.
        }
        return !digest.isEmpty() && timeline.head().isRewritten(place, reached) ? OF_OTHER_ERA : digest;
    }

    /**
     * Returns a result from an era with its applied state in the types and the sealing of the head. The state of a later era is dropped.
     *
     * @param isAtHead true if the head has that state, whose sealed texts can then be taken over without a key
     */
    public CallResult withCopySealed(String path, CallResult result, int era, boolean isAtHead) {
        CommitState head = timeline.head();
        if (!result.hasApplied() || era > head.era()) {
            return result.withoutApplied();
        }
        CallResult.AppliedState old = result.applied();
        ByteString converted = head.rewritten(path, old.content(), era);
        ByteString content = converted;
        TreeSecrets secrets = repository.secrets().of(head.commit().schema());
        if (secrets != null) {
            ByteString ofHead =
                    isAtHead ? head.unlessDamaged(() -> head.content(path), ByteString.EMPTY) : ByteString.EMPTY;
            content = ofHead.isEmpty() ? sealed(secrets, path, converted) : ofHead;
            hasSealed |= !content.equals(converted);
        }
        return result.with(
                new CallResult.AppliedState(content, old.commit(), old.time(), old.isConverted() || era < head.era()));
    }

    /** Returns a pending target of an earlier cursor with the types and the sealing of the head. */
    public TargetState sealed(TargetState row, LedgerCursor earlier) {
        return row.after(new TargetEvent.Resealed(
                copy -> sealed(row.path(), copy, earlier.era()), text -> error(text, RecordIds.id(earlier.schema()))));
    }

    /** Returns a copy of a target from an era with the types and the sealing of the head. */
    public ByteString sealed(String path, ByteString copy, int era) {
        ByteString content = timeline.head().rewritten(path, copy, era);
        TreeSecrets secrets = repository.secrets().of(timeline.head().commit().schema());
        ByteString sealed = secrets == null || content.isEmpty() ? content : sealed(secrets, path, content);
        hasSealed |= !sealed.equals(content);
        return sealed;
    }

    private ByteString sealed(TreeSecrets secrets, String path, ByteString content) {
        var tree = timeline.head().tree();
        CopySealer sealer = new CopySealer(
                secrets, tree.context().rootType(), repository.settings().keyring());
        Message sealed = new DetachedNode(tree, ConfigPath.parse(path), content).read(sealer);
        return Objects.requireNonNull(sealed).toByteString();
    }

    /** Returns an error of a call under a schema as it may be recorded. It can quote a value that has become a secret since. */
    public String error(String text, BlobId schema) {
        return marksSecrets(schema) ? REMOVED_TEXT + "; retry the target to see a new one" : text;
    }

    /**
     * Returns whether the head has secrets that an earlier schema lacks. The caller must then remove its texts from that time, so this also
     * counts for {@link #hasSealed}.
     */
    public boolean marksSecrets(BlobId schema) {
        Set<String> secrets = timeline.head().schema().secretFields();
        try {
            if (secrets.isEmpty()
                    || repository.schemas().read(schema).secretFields().containsAll(secrets)) {
                return false;
            }
        } catch (CorruptObjectException e) {
            // The older schema was collected.
        }
        hasSealed = true;
        return true;
    }

    /** Returns whether a copy or an error was replaced, so that the history of the side branch has texts that should go. */
    public boolean hasSealed() {
        return hasSealed;
    }
}
