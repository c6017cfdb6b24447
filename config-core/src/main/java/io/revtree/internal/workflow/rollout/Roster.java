package io.revtree.internal.workflow.rollout;

import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.tree.path.Tree;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Member;
import io.revtree.ledger.LedgerProtos.MemberOrBuilder;
import io.revtree.ledger.LedgerProtos.OpenRollout;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.Stage;
import io.revtree.ledger.LedgerProtos.Staging;
import io.revtree.ledger.LedgerProtos.WaveCount;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The open roll-outs of a reconciler with their members, and the queue of the targets that wait for one. It keeps the numbers of each wave
 * in step with the records. A successful call edits no member, so that waves cost little. Only reads of members are thread-safe.
 */
public final class Roster {

    /** The number under which the queued targets are listed. */
    private static final long QUEUE = 0;

    private static final int NUMBER_CHARS = 16;

    private final Header.Builder header;
    private final SideTable<Member> members;
    private final UnaryOperator<String> keys;

    /** The targets that have entered (true) or left the stored queue. Most leave it in the same transaction, and are never written. */
    private final Map<String, Boolean> queueEdits = new LinkedHashMap<>();

    /** @param keys returns the key for the path of a target */
    public Roster(Header.Builder header, SideTable<Member> members, UnaryOperator<String> keys) {
        this.header = header;
        this.members = members;
        this.keys = keys;
    }

    /** Returns the open roll-outs for editing, the newest first. */
    public List<OpenRollout.Builder> rollouts() {
        List<OpenRollout.Builder> all =
                new ArrayList<>(header.hasStaging() ? header.getStagingBuilder().getRolloutsBuilderList() : List.of());
        Collections.reverse(all);
        return all;
    }

    /** Returns a roll-out for editing; null if it is not open. */
    public OpenRollout.@Nullable Builder rollout(long number) {
        for (int i = 0; i < header.getStagingOrBuilder().getRolloutsCount(); i++) {
            OpenRollout.Builder each = header.getStagingBuilder().getRolloutsBuilder(i);
            if (each.getNumber() == number) {
                return each;
            }
        }
        return null;
    }

    /** Deletes a roll-out. The pending targets that name it may be called from now on. */
    public void end(OpenRollout.Builder rollout) {
        Staging.Builder staging = header.getStagingBuilder();
        if (staging.getRolloutsCount() == 1 && members(QUEUE).findAny().isEmpty()) {
            members.clear();
        } else {
            members(rollout.getNumber()).forEach(member -> members.putUnchecked(member.getKey(), null));
        }
        staging.removeRollouts(staging.getRolloutsList().indexOf(rollout.build()));
    }

    public @Nullable Member member(long rollout, String path) {
        return members.get(prefix(rollout) + keys.apply(path));
    }

    /** Returns the members by path. Later edits do not show in this lazy stream. */
    public Stream<Member> members(long rollout) {
        return members.range(prefix(rollout), prefix(rollout));
    }

    /** Returns the paths of the queued targets, sorted. */
    public Stream<String> queued() {
        return Stream.concat(members(QUEUE).map(Roster::path), queueEdits.keySet().stream())
                .filter(path -> queueEdits.getOrDefault(path, true))
                .sorted();
    }

    /** Returns a side tree with the edits of members and of the queue. */
    public Tree writeTo(Tree tree) {
        queueEdits.forEach((path, isQueued) -> write(QUEUE, path, isQueued ? Member.newBuilder() : null));
        queueEdits.clear();
        return members.writeTo(tree);
    }

    public static String path(Member member) {
        return member.getPath().isEmpty() ? member.getKey().substring(NUMBER_CHARS) : member.getPath();
    }

    private static String prefix(long rollout) {
        return HexFormat.of().toHexDigits(rollout);
    }

    /** Sets a member of an open roll-out; null removes it. */
    public void put(OpenRollout.Builder rollout, String path, Member.@Nullable Builder member) {
        count(rollout, member(rollout.getNumber(), path), -1);
        count(rollout, member, 1);
        write(rollout.getNumber(), path, member);
    }

    public boolean hasFailed(OpenRollout.Builder rollout, String path) {
        Member member = member(rollout.getNumber(), path);
        return member != null && member.getFailed();
    }

    /** Returns whether a target has failed in the present wave of a halted roll-out. */
    public boolean isCause(String path) {
        return rollouts().stream().filter(Holds::isHalted).anyMatch(rollout -> {
            Member member = member(rollout.getNumber(), path);
            return member != null && member.getFailed() && member.getWave() == rollout.getWave();
        });
    }

    /** Sets whether a target has failed, if it is in a wave of a roll-out. The old path of a move counts from its failure on. */
    public void setFailed(OpenRollout.Builder rollout, String path, boolean hasFailed) {
        Member member = member(rollout.getNumber(), path);
        if (member != null && member.getFailed() != hasFailed && member.getWave() < rollout.getWavesCount()) {
            put(rollout, path, member.toBuilder().setFailed(hasFailed).setCounts(true));
            if (member.getWave() == rollout.getWave()) {
                rollout.clearSoakSince(); // a late success needs the whole soak
            }
        }
    }

    private void write(long rollout, String path, Member.@Nullable Builder member) {
        String target = keys.apply(path);
        String key = prefix(rollout) + target;
        members.putUnchecked(
                key,
                member == null
                        ? null
                        : member.setKey(key)
                                .setPath(target.equals(path) ? "" : path)
                                .build());
    }

    private static void count(OpenRollout.Builder rollout, @Nullable MemberOrBuilder member, int sign) {
        if (member != null && member.getCounts()) {
            WaveCount.Builder wave = rollout.getWavesBuilder(member.getWave());
            wave.setSize(wave.getSize() + sign).setFailed(wave.getFailed() + (member.getFailed() ? sign : 0));
        }
    }

    /** Follows the edit of a pending target. One that leaves its roll-out stays a member only if that has called it. */
    public void follow(String path, @Nullable Pending old, @Nullable Pending row) {
        if (isQueued(old) != isQueued(row)) {
            queueEdits.merge(path, isQueued(row), (edit, reverse) -> null);
        }
        if (isQueued(row)) {
            header.getStagingBuilder().clearSearched();
        }
        Stage was = old == null ? Stage.getDefaultInstance() : old.getStage();
        Stage now = row == null ? Stage.getDefaultInstance() : row.getStage();
        countAwaited(was, -1);
        countAwaited(now, 1);
        if (now.getChanged()) {
            Optional.ofNullable(rollout(now.getRollout())).ifPresent(own -> own.setHasChanges(true));
        }
        OpenRollout.Builder left =
                was.getCalled() || was.getRollout() == now.getRollout() ? null : rollout(was.getRollout());
        if (left != null) {
            put(left, path, null);
        }
    }

    public static boolean isQueued(@Nullable Pending row) {
        return row != null && row.getStage().getRollout() == QUEUE && Holds.isStaged(row);
    }

    private void countAwaited(Stage stage, int sign) {
        OpenRollout.Builder rollout = stage.getAwaited() ? rollout(stage.getRollout()) : null;
        if (rollout != null) {
            WaveCount.Builder wave = rollout.getWavesBuilder(stage.getWave());
            wave.setAwaited(wave.getAwaited() + sign);
        }
    }
}
