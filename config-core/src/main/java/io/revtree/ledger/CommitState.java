package io.revtree.ledger;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.history.CommitObject;
import io.revtree.ledger.LedgerProtos.Cursor;
import io.revtree.ledger.LedgerProtos.ReadDigest;
import io.revtree.ledger.LedgerProtos.Result;
import io.revtree.ledger.LedgerProtos.ResultOrBuilder;
import io.revtree.repository.Repository;
import io.revtree.tree.Node;
import io.revtree.tree.Tree;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The tree of one commit, with the digests of targets and reads in it. It has the names of the stored schema, so programs of all
 * versions record the same. Many targets share a read, so its digest is kept. Thread-safe.
 */
final class CommitState {

    private static final int READS_KEPT_MAX = 10_000;

    private final CommitObject commit;
    private final Tree tree;
    private final long birth;
    private final Map<Read, ByteString> reads = new ConcurrentHashMap<>();

    /** @param birth that of the branch's ref. Commits of one birth descend from each other along first parents */
    CommitState(CommitObject commit, Tree tree, long birth) {
        this.birth = birth;
        this.commit = commit;
        this.tree = tree;
    }

    CommitObject commit() {
        return commit;
    }

    long birth() {
        return birth;
    }

    /** Returns the state of an ancestor, with the types of this one. */
    CommitState ancestor(Repository repository, CommitObject older) {
        return new CommitState(older, repository.ancestor(older, tree), birth);
    }

    /** Returns whether this is the commit of a cursor or descends from it, so that their sequences can be compared. */
    boolean continues(Cursor cursor) {
        return !cursor.getCommit().isEmpty() && cursor.getBirth() == birth && cursor.getSequence() <= commit.sequence();
    }

    Tree tree() {
        return tree;
    }

    boolean has(String target) {
        return tree.find(ConfigPath.parse(target)) != null;
    }

    /** Returns the digest of a target, which is the id of its node. */
    ByteString digest(String target) {
        Node node = tree.find(ConfigPath.parse(target));
        return node == null ? Read.ABSENT : ByteString.copyFrom(node.id().toBytes());
    }

    ByteString digest(Read read) {
        ByteString digest = reads.get(read);
        if (digest == null) {
            digest = read.digest(tree);
            if (reads.size() >= READS_KEPT_MAX) {
                reads.clear();
            }
            reads.put(read, digest);
        }
        return digest;
    }

    /** Returns a target with everything below it as one message, with sealed secrets. */
    ByteString content(String target) {
        return tree.read(ConfigPath.parse(target), -1).toByteString();
    }

    /** Returns whether a call now would get and read the same as the last one. Without a {@link Result}, an absent node needs no call. */
    boolean isSameFor(String target, @Nullable ResultOrBuilder last) {
        return isSameFor(digest(target), last);
    }

    /** Returns the same for a target whose digest is known. */
    boolean isSameFor(ByteString digest, @Nullable ResultOrBuilder last) {
        return last == null
                ? digest.isEmpty()
                : digest.equals(last.getDigest())
                        && last.getReadsList().stream().allMatch(this::isSame);
    }

    boolean isSame(ReadDigest recorded) {
        return recorded.getDigest().equals(digest(new Read(recorded.getRead())));
    }
}
