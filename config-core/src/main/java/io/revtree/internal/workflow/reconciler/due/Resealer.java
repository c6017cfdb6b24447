package io.revtree.internal.workflow.reconciler.due;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.CorruptObjectException;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.check.secrets.CopySealer;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.diff.DetachedNode;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.ledger.LedgerProtos.Cursor;
import io.revtree.ledger.LedgerProtos.ReadDigest;
import io.revtree.ledger.LedgerProtos.Result;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Carries results across a rekeying, the marking of a secret, or the rewrite of a migration. Other bytes for the same values make
 * no target due, and the records must not keep the old ones. Not thread-safe.
 */
public final class Resealer {

    /** The digest of a state that no rewrite has converted. Its own digest could be that of other values now. */
    private static final ByteString OF_OTHER_ERA = ByteString.copyFromUtf8("~");

    public static final String REMOVED_TEXT = "the text was removed, because secrets have been marked since";

    private final Repository repository;
    private final Timeline timeline;

    private boolean hasSealed;

    public Resealer(Repository repository, Timeline timeline) {
        this.repository = repository;
        this.timeline = timeline;
    }

    /**
     * Replaces each digest that was true before a resealing or a rewrite by the one that is true after it.
     *
     * @param sequence that of the commit which the digests are true for; negative if the head does not descend from it
     * @param era that of the same commit
     */
    public void translateDigests(String path, Result.Builder result, long sequence, int era) {
        result.setDigest(
                translated(result.getDigest(), ConfigPath.parse(path), state -> state.digest(path), sequence, era));
        List<ReadDigest.Builder> reads = new ArrayList<>(result.getReadsBuilderList());
        if (result.hasApplied()) {
            reads.addAll(result.getAppliedBuilder().getReadsBuilderList());
        }
        for (ReadDigest.Builder recorded : reads) {
            Read read = new Read(recorded.getRead());
            if (!read.isOfReferences()) {
                recorded.setDigest(
                        translated(recorded.getDigest(), read.path(), state -> state.digest(read), sequence, era));
            }
        }
    }

    private ByteString translated(
            ByteString old, ConfigPath place, Function<CommitState, ByteString> digests, long sequence, int era) {
        ByteString digest = old;
        int reached = era;
        try {
            for (CommitStep step : sequence < 0 ? List.<CommitStep>of() : timeline.recodingsAfter(sequence, era)) {
                if (step.before().era() == reached && digest.equals(digests.apply(step.before()))) {
                    // No success may have the digest of damage, or later damaged states would count as applied.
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

    /** Converts the applied state of a result from an era, and notes that its driver has not confirmed it in that form. */
    public void rewriteCopy(String path, Result.Builder result, int era) {
        CommitState head = timeline.head();
        if (era > head.era()) {
            result.clearApplied();
        } else if (era < head.era() && result.hasApplied()) {
            result.getAppliedBuilder()
                    .setState(head.rewritten(path, result.getApplied().getState(), era))
                    .setIsConverted(true);
        }
    }

    /**
     * Gives the applied state of a result the sealing of the head.
     *
     * @param isApplied true if the head has that state, whose texts then need no key
     */
    public void sealCopy(String path, Result.Builder result, boolean isApplied) {
        CommitState head = timeline.head();
        TreeSecrets secrets = repository.secrets().of(head.commit().schema());
        if (secrets == null || !result.hasApplied()) {
            return;
        }
        ByteString old = result.getApplied().getState();
        ByteString fresh =
                isApplied ? head.unlessDamaged(() -> head.content(path), ByteString.EMPTY) : ByteString.EMPTY;
        ByteString sealed = fresh.isEmpty() ? sealed(secrets, path, old) : fresh;
        hasSealed |= !sealed.equals(old);
        result.getAppliedBuilder().setState(sealed);
    }

    /** Returns a pending target of an earlier cursor with the types and the sealing of the head. */
    public TargetState sealed(TargetState row, Cursor earlier) {
        return row.after(new TargetEvent.Resealed(
                copy -> sealed(row.path(), copy, earlier.getEra()),
                text -> error(text, RecordIds.id(earlier.getSchema()))));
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

    /** Returns whether the head has secrets that an earlier schema lacks, so that the caller must remove its texts from that time. */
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
