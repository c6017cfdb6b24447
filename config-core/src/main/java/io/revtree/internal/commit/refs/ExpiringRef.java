package io.revtree.internal.commit.refs;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.refs.RefProtos;
import io.revtree.store.BlobId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Value of a ref that protects commits from garbage collection for a limited time. The name of the ref has the time at
 * which it expires. Such refs keep pinned commits, and pruned and deleted ones during their grace.
 *
 * @param commits the ids of the commits
 * @param pending whether it is not known yet that the commits are kept
 * @param pruned whether a prune dropped the commits: they can still be read, but belong to no history. Otherwise a
 *     prune keeps them, like the commit of a tag
 * @param branch the name of the deleted branch whose head the commit was; empty for all other refs
 */
public record ExpiringRef(List<BlobId> commits, boolean pending, boolean pruned, String branch) {

    /** Prefix of the names of these refs. */
    public static final String PREFIX = "expiring/";

    /** Most commits in one ref, so that any store takes its value. */
    public static final int COMMITS_MAX = 1_900;

    private static final int DIGITS = 19;
    private static final Pattern NAME = Pattern.compile(PREFIX + "([0-9]{" + DIGITS + "})/");

    /** Returns a unique name for a ref that expires at a moment in microseconds since 1970. */
    public static String name(long until) {
        return PREFIX + String.format(Locale.ROOT, "%0" + DIGITS + "d", Math.max(0, until)) + "/"
                + HexFormat.of().toHexDigits(SystemCalls.random());
    }

    /**
     * Returns the moment in the name of a ref, in microseconds since 1970.
     *
     * @throws CorruptObjectException if there is none
     */
    public static long until(String ref) {
        Matcher name = NAME.matcher(ref);
        if (!name.lookingAt()) {
            throw new CorruptObjectException("the ref " + ref + " has no moment in its name until which it is valid");
        }
        try {
            return Long.parseLong(name.group(1));
        } catch (NumberFormatException e) {
            throw new CorruptObjectException("the ref " + ref + " has a moment in its name that is out of range", e);
        }
    }

    /**
     * Decodes the value of a ref.
     *
     * @throws CorruptObjectException if the value is damaged
     */
    public static ExpiringRef parse(String ref, byte[] value) {
        try {
            RefProtos.Expiring expiring = RefProtos.Expiring.parseFrom(value);
            byte[] ids = expiring.getCommits().toByteArray();
            if (ids.length % BlobId.BYTES != 0) {
                throw new CorruptObjectException(
                        "the ref " + ref + " names commits with " + ids.length + " bytes, which are not whole ids");
            }
            boolean isOfBranch = !expiring.getBranch().isEmpty();
            boolean isGrace = isOfBranch || expiring.getPruned();
            if ((isGrace && expiring.getPending()) || (isOfBranch && ids.length == 0)) {
                throw new CorruptObjectException("the ref " + ref + " is damaged: its fields contradict each other");
            }
            List<BlobId> commits = new ArrayList<>();
            for (int at = 0; at < ids.length; at += BlobId.BYTES) {
                commits.add(BlobId.of(ids, at));
            }
            return new ExpiringRef(commits, expiring.getPending(), expiring.getPruned(), expiring.getBranch());
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptObjectException("the ref " + ref + " is damaged: it does not hold commits that expire", e);
        }
    }

    /** Returns the value for a commit that is pinned, or that a tag named. */
    static ExpiringRef of(BlobId commit, boolean pending) {
        return new ExpiringRef(List.of(commit), pending, false, "");
    }

    /** Returns the value for the head of a branch that is deleted. */
    static ExpiringRef deleted(String branch, BlobId head) {
        return new ExpiringRef(List.of(head), false, false, branch);
    }

    /** Returns the value for commits that a prune drops. */
    static ExpiringRef pruned(Collection<BlobId> commits) {
        return new ExpiringRef(List.copyOf(commits), false, true, "");
    }

    /** Encodes the value of the ref. */
    public byte[] value() {
        ByteBuffer ids = ByteBuffer.allocate(commits.size() * BlobId.BYTES);
        commits.forEach(id -> ids.put(id.toBytes()));
        return RefProtos.Expiring.newBuilder()
                .setCommits(UnsafeByteOperations.unsafeWrap(ids.array()))
                .setPending(pending)
                .setPruned(pruned)
                .setBranch(branch)
                .build()
                .toByteArray();
    }
}
