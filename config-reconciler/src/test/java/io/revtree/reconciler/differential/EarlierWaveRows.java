package io.revtree.reconciler.differential;

import com.google.protobuf.ByteString;
import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.tree.path.Tree;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Member;
import io.revtree.ledger.LedgerProtos.OpenRollout;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.Result;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Records as release 0.4 leaves them in the middle of a roll-out, made from the present ones. */
final class EarlierWaveRows {

    private EarlierWaveRows() {}

    /** Replaces the waves of the records by one open roll-out of release 0.4; returns false if the records have no waves. */
    static boolean write(ScriptWorld world) {
        SideBranch<Tree> side = new SideBranch<>(
                RootInternals.repository(world.shell),
                "~reconciler/" + ScriptWorld.NAME,
                Header.getDefaultInstance(),
                tree -> tree,
                (edited, stored) -> edited,
                tree -> List.of("rollouts"));
        Tree stored = side.read();
        Header present = stored == null ? Header.getDefaultInstance() : (Header) stored.read(ConfigPath.parse("/"), -1);
        if (!present.getStaging().hasPlan()) {
            return false;
        }
        Header earlier = converted(world, present.toBuilder());
        Tree _ = side.commit(tree -> Tree.of(tree.context(), earlier));
        return true;
    }

    private static Header converted(ScriptWorld world, Header.Builder header) {
        Commit head = world.branch().head().commit();
        Commit begin = world.anyOf(world.newest(2));
        long number = 1L + world.random.nextInt(3);
        String halt = world.any("", "", "roll-out halted");
        header.clearCarriers().clearHalts().clearBatches().clearProofs().clearReceipts();
        header.getStagingBuilder()
                .clearPlan()
                .setCount(number)
                .addRollouts(OpenRollout.newBuilder()
                        .setNumber(number)
                        .setCommit(ByteString.fromHex(begin.id().toString()))
                        .setSequence(begin.sequence())
                        .setBegan(header.getCollected())
                        .setWave(1)
                        .setHalt(halt)
                        .setCheckError(halt.isEmpty() ? "" : world.any("", "no answer"))
                        .setStop(world.chance(20) ? "stopped by olga: wait" : ""));
        SortedMap<String, Member.Builder> members = new TreeMap<>();
        for (Result result : header.getResultsList()) {
            if (world.chance(25)) {
                members.put(
                        result.getKey(),
                        Member.newBuilder().setPath(result.getPath()).setWave(1).setSince(head.sequence()));
            }
        }
        for (Pending.Builder row : header.getPendingBuilderList()) {
            int wave = world.any(1, 1, 2);
            row.clearPermit()
                    .getStageBuilder()
                    .setRollout(number)
                    .setWave(wave)
                    .setCalled(row.getAttempts() > 0 || row.hasOpen())
                    .setExempt(world.chance(15));
            members.put(
                    row.getKey(),
                    Member.newBuilder()
                            .setPath(row.getPath())
                            .setWave(wave)
                            .setSince(row.getSince())
                            .setFailed(!row.getError().isEmpty() || world.chance(20)));
        }
        members.forEach(
                (key, member) -> header.addMembers(member.setKey(HexFormat.of().toHexDigits(number) + key)));
        return header.build();
    }
}
