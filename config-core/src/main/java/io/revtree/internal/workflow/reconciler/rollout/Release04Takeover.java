package io.revtree.internal.workflow.reconciler.rollout;

import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.Failure;
import io.revtree.internal.workflow.reconciler.plan.Planner;
import io.revtree.internal.workflow.reconciler.plan.RolloutRecord;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.ledger.LedgerProtos.Member;
import io.revtree.ledger.LedgerProtos.OpenRollout;
import io.revtree.ledger.LedgerProtos.Staging;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The takeover of the roll-outs that release 0.4 has left open. They begin anew with a first wave, and their halts stay halts. */
record Release04Takeover(LedgerRecords records, RolloutSync carriers, PendingChangeSearch loads) {

    private static final int NUMBER_CHARS = 16;

    void takeOver() {
        Staging staging = records.header().getStaging();
        Map<Long, List<Member>> members = records.earlierMembers()
                .collect(Collectors.groupingBy(
                        member -> HexFormat.fromHexDigitsToLong(member.getKey(), 0, NUMBER_CHARS)));
        List<String> exempt = records.pending()
                .map(TargetState::path)
                .filter(records.targets()::isExempt)
                .toList();
        records.beginPlan();
        staging.getRolloutsList()
                .forEach(rollout -> members.getOrDefault(rollout.getNumber(), List.of())
                        .forEach(member -> noteTrial(rollout, member)));
        carriers.describeAll(false);
        records.rolloutState().lastBatch = 0;
        staging.getRolloutsList()
                .forEach(rollout -> takeOver(rollout, members.getOrDefault(rollout.getNumber(), List.of())));
        records.rolloutState().lastBatch = Math.max(records.rolloutState().lastBatch, staging.getCount());
        exempt.forEach(carriers.planner()::free);
        records.header()
                .clearRaised()
                .addAllRaised(Stream.concat(
                                Stream.of(records.header().getPause().name()),
                                records.rolloutState().halts.keySet().stream().map(number -> "halt " + number))
                        .toList());
    }

    /** A called member of the present wave has not passed its changes, even if it is applied. */
    private void noteTrial(OpenRollout rollout, Member member) {
        String path = path(member);
        if (member.getWave() == rollout.getWave()
                && (isCause(rollout, member) || !records.targets().isUncalledIn(rollout.getNumber(), path))) {
            if (records.carrier(path) == null) {
                carriers.planner()
                        .wants(
                                path,
                                loads.since(
                                        member.getSince(), loads.before(member.getSince(), path), records.state(path)),
                                false);
            }
            Failure.Cause cause = member.getFailed() ? cause(rollout, path) : Failure.Cause.INTERRUPTED;
            carriers.planner()
                    .hadFailed(
                            path,
                            cause,
                            member.getFailed() && !isCause(rollout, member)
                                    ? Failure.Weight.ACCEPTED
                                    : Failure.Weight.SUSPECT,
                            isOf(rollout));
        }
    }

    private void takeOver(OpenRollout rollout, List<Member> members) {
        Planner planner = records.planner(new RolloutRecord.Start(rollout.getCommit(), rollout.getBegan()), passed -> {});
        List<String> paths = members.stream().map(Release04Takeover::path).toList();
        planner.beginBatches(rollout.getNumber(), paths, isOf(rollout));
        List<String> causes = members.stream()
                .filter(member -> isCause(rollout, member))
                .map(Release04Takeover::path)
                .toList();
        if (!causes.isEmpty()) {
            planner.hadHalted(causes, cause(rollout, causes.get(0)), rollout.getHalt(), rollout.getCheckError());
        }
        if (!rollout.getStop().isEmpty()) {
            paths.stream()
                    .flatMap(path -> Stream.ofNullable(records.carrier(path)))
                    .flatMap(carrier -> carrier.changes().stream())
                    .map(Change::batch)
                    .filter(batch -> batch > 0)
                    .distinct()
                    .toList()
                    .forEach(batch -> planner.stop(batch, rollout.getStop().split(": ", 2)[0]));
        }
    }

    private static Predicate<Change> isOf(OpenRollout rollout) {
        return change -> change.commit() <= rollout.getSequence();
    }

    private static boolean isCause(OpenRollout rollout, Member member) {
        return !rollout.getHalt().isEmpty() && member.getFailed() && member.getWave() == rollout.getWave();
    }

    private Failure.Cause cause(OpenRollout rollout, String path) {
        if (!rollout.getCheckError().isEmpty()) {
            return Failure.Cause.CHECK;
        }
        return records.state(path).waits() ? Failure.Cause.REFUSED : Failure.Cause.LATE;
    }

    private static String path(Member member) {
        return TargetKeys.path(member.getKey().substring(NUMBER_CHARS), member.getPath());
    }
}
