package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.plan.RolloutRecord;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Member;
import io.revtree.ledger.LedgerProtos.Staging;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The roll-outs as release 0.4 has stored them. They stay untouched until this release takes them over, and are then deleted. */
public final class Release04Rollouts {

    private static final int NUMBER_CHARS = 16;

    /**
     * An open roll-out.
     *
     * @param lastCommit the sequence of the head when it began
     * @param halt the reason of a halt by failures; empty for none
     * @param checkError empty unless the check has caused that halt
     * @param stop the reason of a halt that only an admin ends, without its details; null for none
     */
    public record Open(
            long number,
            RolloutRecord.Start start,
            long lastCommit,
            String halt,
            String checkError,
            @Nullable String stop,
            List<Target> targets) {}

    /**
     * A target of an open roll-out.
     *
     * @param since the first commit that it needed a call for
     */
    public record Target(String path, long since, boolean isInPresentWave, boolean hasFailed) {}

    private final Staging staging;
    private final SideTable<Member> members;
    private boolean exist;
    private boolean areDeleted;

    Release04Rollouts(Tree tree, Header header) {
        staging = header.getStaging();
        members = new SideTable<>(tree, Header.MEMBERS_FIELD_NUMBER, Member.class);
        exist = header.hasStaging() && !staging.hasPlan();
    }

    /** Returns whether the waves are still those of release 0.4, even if no roll-out is open. */
    public boolean exist() {
        return exist;
    }

    public boolean hasOpen() {
        return !areDeleted && staging.getRolloutsCount() > 0;
    }

    /** Returns the number of the last roll-out that has begun. */
    public long lastNumber() {
        return staging.getCount();
    }

    /** Returns the open roll-outs, the oldest first. */
    public List<Open> open() {
        Map<Long, List<Member>> byRollout = members.all()
                .collect(Collectors.groupingBy(
                        member -> HexFormat.fromHexDigitsToLong(member.getKey(), 0, NUMBER_CHARS)));
        return staging.getRolloutsList().stream()
                .map(rollout -> new Open(
                        rollout.getNumber(),
                        new RolloutRecord.Start(rollout.getCommit(), rollout.getBegan()),
                        rollout.getSequence(),
                        rollout.getHalt(),
                        rollout.getCheckError(),
                        rollout.getStop().isEmpty() ? null : rollout.getStop().split(": ", 2)[0],
                        byRollout.getOrDefault(rollout.getNumber(), List.of()).stream()
                                .map(member -> new Target(
                                        TargetKeys.path(member.getKey().substring(NUMBER_CHARS), member.getPath()),
                                        member.getSince(),
                                        member.getWave() == rollout.getWave(),
                                        member.getFailed()))
                                .toList()))
                .toList();
    }

    void delete() {
        exist = false;
        areDeleted = true;
        members.clear();
    }

    SideTable<?> table() {
        return members;
    }

    void writeTo(Header.Builder header) {
        if (areDeleted) {
            header.clearStagedRollbacks();
            if (header.hasStaging()) {
                header.getStagingBuilder().clearRollouts().clearSearched();
            }
        }
    }
}
