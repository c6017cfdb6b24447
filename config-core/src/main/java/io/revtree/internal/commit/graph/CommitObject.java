package io.revtree.internal.commit.graph;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.RevisionId;
import io.revtree.TransactionId;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.wire.ByteReader;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.object.ObjectDecoder;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.store.BlobId;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Commit as it is stored; see docs/format.md, 2.6.
 *
 * @param id the hash of everything else
 * @param root the id of the root node of its tree
 * @param schema the id of the schema that it was written with
 * @param parents the ids of its parents, the first parent first; none for the first commit of a tree
 * @param sequence the number of its first-parent ancestors
 * @param time in microseconds since 1970; not less than that of the first parent, and greater than that of the second
 * @param transaction the id by which a commit is found again if the answer to its publish was lost
 * @param author who made it
 * @param message why it was made; may be empty
 * @param skipPointer the distant ancestor that its skip pointer leads to; null for the first commit of a tree
 */
public record CommitObject(
        BlobId id,
        BlobId root,
        BlobId schema,
        List<BlobId> parents,
        long sequence,
        long time,
        TransactionId transaction,
        String author,
        String message,
        @Nullable SkipPointer skipPointer) {

    /** Longest author, in bytes of UTF-8. */
    public static final int AUTHOR_BYTES_MAX = 1024;

    /** Longest message, in bytes of UTF-8. */
    public static final int MESSAGE_BYTES_MAX = 64 * 1024;

    /** Decodes stored objects into commits. */
    public static final ObjectDecoder<CommitObject> DECODER = new Decoder();

    /** Links to the root node and the schema, which come before those to the parents. */
    public static final int LINKS_BEFORE_PARENTS = 2;

    private static final int PARENTS_MAX = 2;
    private static final int SHORT_ID_DIGITS = 12;

    /** First half of the transaction of each side commit: "~revtree" in ASCII. */
    private static final long SIDE_MARK = 0x7e72657674726565L;

    /** First half of the transaction of each upgrade of the schema: "~upgrade" in ASCII. */
    private static final long UPGRADE_MARK = 0x7e75706772616465L;

    /** First half of the transaction of each commit that rolls an unconfirmed one back: "~takebak" in ASCII. */
    private static final long ROLLBACK_MARK = 0x7e74616b6562616bL;

    /** Random bits of such a transaction, below the sequence of the commit that is rolled back. */
    private static final int ROLLBACK_RANDOM_BITS = 24;

    /**
     * Link to a distant first-parent ancestor.
     *
     * @param id the id of the ancestor
     * @param sequence the sequence of the ancestor
     */
    public record SkipPointer(BlobId id, long sequence) {}

    /** Creates a commit and adds its object to a batch. */
    public static CommitObject write(
            BlobId root,
            BlobId schema,
            List<BlobId> parents,
            long sequence,
            long time,
            CommitInfo info,
            @Nullable SkipPointer skipPointer,
            ObjectBatch batch) {
        List<BlobId> links = new ArrayList<>(LINKS_BEFORE_PARENTS + parents.size());
        links.add(root);
        links.add(schema);
        links.addAll(parents);
        StoredObject object = StoredObject.encode(ObjectKind.COMMIT, links, body(sequence, time, info, skipPointer));
        object.addTo(batch);
        return new CommitObject(
                object.id(),
                root,
                schema,
                parents,
                sequence,
                time,
                info.transaction(),
                info.author(),
                info.message(),
                skipPointer);
    }

    private static ByteWriter body(long sequence, long time, CommitInfo info, @Nullable SkipPointer skipPointer) {
        ByteWriter writer = new ByteWriter(128 + info.message().length())
                .uvarint(sequence)
                .svarint(time)
                .u64(info.transaction().high())
                .u64(info.transaction().low())
                .string(info.author())
                .string(info.message())
                .u8(skipPointer == null ? 0 : 1);
        if (skipPointer != null) {
            writer.id(skipPointer.id()).uvarint(skipPointer.sequence());
        }
        return writer;
    }

    /** Returns the first digits of a commit's id, as texts for people have it. */
    public static String shortId(BlobId id) {
        return id.toString().substring(0, SHORT_ID_DIGITS);
    }

    /** Returns the id of the first parent; null for the first commit of a tree. */
    public @Nullable BlobId firstParent() {
        return parents.isEmpty() ? null : parents.get(0);
    }

    /** Returns this commit with another content, to read a state that has no commit yet. The result must not be stored or cached. */
    public CommitObject showing(BlobId otherRoot, BlobId otherSchema) {
        return new CommitObject(
                id, otherRoot, otherSchema, parents, sequence, time, transaction, author, message, skipPointer);
    }

    /** Returns whether this is a commit of a side branch, and so not a revision. */
    public boolean isSide() {
        return transaction.high() == SIDE_MARK;
    }

    /** Returns a new transaction for a commit of a side branch. */
    public static TransactionId sideTransaction() {
        return new TransactionId(SIDE_MARK, TransactionId.random().low());
    }

    /** Returns whether this commit changed only the schema, and the sealing of secrets with it. */
    public boolean isSchemaUpgrade() {
        return isSchemaUpgrade(transaction);
    }

    /** Returns the same for the commit that a transaction makes. */
    public static boolean isSchemaUpgrade(TransactionId transaction) {
        return transaction.high() == UPGRADE_MARK;
    }

    /** Returns a new transaction for a commit that changes only the schema. */
    public static TransactionId upgradeTransaction() {
        return new TransactionId(UPGRADE_MARK, TransactionId.random().low());
    }

    /** Returns the sequence of the first-parent ancestor that this commit rolls back for want of confirmation; 0 for none. */
    public long rollsBack() {
        return rollsBack(transaction);
    }

    /** Returns {@link #rollsBack()} of the commit with a transaction. */
    public static long rollsBack(TransactionId transaction) {
        return transaction.high() == ROLLBACK_MARK ? transaction.low() >>> ROLLBACK_RANDOM_BITS : 0;
    }

    /** Returns a new transaction for a commit that rolls this one back. */
    public TransactionId rollbackTransaction() {
        long random = TransactionId.random().low() >>> (Long.SIZE - ROLLBACK_RANDOM_BITS);
        return new TransactionId(ROLLBACK_MARK, sequence << ROLLBACK_RANDOM_BITS | random);
    }

    /** Returns the commit as the public API shows it. */
    public Commit commit() {
        return new Commit(
                new CommitId(id),
                new RevisionId(root),
                parents.stream().map(CommitId::new).toList(),
                author,
                message,
                instant(time),
                sequence,
                transaction);
    }

    /** Returns named commits as users see them. */
    public static SortedMap<String, Commit> commits(SortedMap<String, CommitObject> objects) {
        SortedMap<String, Commit> commits = new TreeMap<>();
        objects.forEach((name, object) -> commits.put(name, object.commit()));
        return commits;
    }

    /** Converts microseconds since 1970 to an instant. */
    public static Instant instant(long micros) {
        return Instant.ofEpochSecond(
                Math.floorDiv(micros, TimeUnit.SECONDS.toMicros(1)),
                TimeUnit.MICROSECONDS.toNanos(Math.floorMod(micros, TimeUnit.SECONDS.toMicros(1))));
    }

    /** Converts an instant to microseconds since 1970, limited to the range of a long. */
    public static long micros(Instant instant) {
        long second = TimeUnit.SECONDS.toMicros(1);
        long seconds =
                Math.max(Math.min(instant.getEpochSecond(), Long.MAX_VALUE / second - 1), Long.MIN_VALUE / second + 1);
        return seconds * second + TimeUnit.NANOSECONDS.toMicros(instant.getNano());
    }

    private static final class Decoder implements ObjectDecoder<CommitObject> {

        /** Heap size of a decoded commit without its strings and links. */
        private static final long HEAP_BYTES = 400;

        @Override
        public ObjectKind kind() {
            return ObjectKind.COMMIT;
        }

        @Override
        public CommitObject decode(StoredObject object) {
            try {
                return decode(object, object.bodyReader());
            } catch (CorruptObjectException e) {
                throw new CorruptObjectException("commit " + object.id() + " is damaged: " + e.getMessage(), e);
            }
        }

        private static CommitObject decode(StoredObject object, ByteReader reader) {
            List<BlobId> links = object.links();
            int parents = links.size() - LINKS_BEFORE_PARENTS;
            if (parents < 0 || parents > PARENTS_MAX) {
                throw new CorruptObjectException("it has " + links.size() + " links, expected 2 to 4");
            }
            long sequence = reader.uvarint();
            long time = reader.svarint();
            ByteBuffer transaction = ByteBuffer.wrap(reader.raw(16));
            String author = reader.string();
            String message = reader.string();
            int hasSkipPointer = reader.u8();
            if (hasSkipPointer > 1) {
                throw new CorruptObjectException("its skip pointer flag is " + hasSkipPointer + ", expected 0 or 1");
            }
            SkipPointer skipPointer =
                    hasSkipPointer == 0 ? null : new SkipPointer(BlobId.of(reader.raw(BlobId.BYTES)), reader.uvarint());
            if (!reader.atEnd()) {
                throw new CorruptObjectException("bytes follow its end");
            }
            if (sequence < 0
                    || (sequence == 0) != (parents == 0)
                    || (skipPointer != null && !leadsBack(skipPointer, sequence))) {
                throw new CorruptObjectException("its sequence " + Long.toUnsignedString(sequence)
                        + ", its parents and its skip pointer contradict each other");
            }
            return new CommitObject(
                    object.id(),
                    links.get(0),
                    links.get(1),
                    List.copyOf(links.subList(LINKS_BEFORE_PARENTS, links.size())),
                    sequence,
                    time,
                    new TransactionId(transaction.getLong(), transaction.getLong()),
                    author,
                    message,
                    skipPointer);
        }

        private static boolean leadsBack(SkipPointer skipPointer, long sequence) {
            return skipPointer.sequence() >= 0 && skipPointer.sequence() < sequence;
        }

        @Override
        public long heapBytes(CommitObject commit) {
            return HEAP_BYTES + 2L * (commit.author.length() + commit.message.length());
        }
    }
}
