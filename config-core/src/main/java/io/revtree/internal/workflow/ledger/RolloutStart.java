package io.revtree.internal.workflow.ledger;

import com.google.protobuf.ByteString;
import io.revtree.InvalidPathException;
import io.revtree.internal.workflow.due.CommitState;
import io.revtree.internal.workflow.due.Records;
import io.revtree.internal.workflow.due.TargetPattern;
import io.revtree.internal.workflow.due.WaveField;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.internal.workflow.rollout.Holds;
import io.revtree.internal.workflow.rollout.Roster;
import io.revtree.internal.workflow.rollout.WavePlan;
import io.revtree.internal.workflow.rollout.WavePlan.Kind;
import io.revtree.internal.workflow.rollout.WavePlan.Unit;
import io.revtree.internal.workflow.rollout.WaveSizes;
import io.revtree.ledger.LedgerProtos.Member;
import io.revtree.ledger.LedgerProtos.OpenRollout;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.Staging;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The beginning of a roll-out: the choice of its targets, and their waves. For one use by one thread. */
final class RolloutStart {

    /** Most open roll-outs, whose numbers each transaction writes. Further targets stay queued. */
    private static final int ROLLOUTS_MAX = 100;

    private static final int VALUE_CHARS_MAX = 40;

    private final Records records;
    private final Roster roster;
    private final Staging.Builder staging;
    private final Stages stages;
    private final CommitState head;
    private final List<OpenRollout.Builder> halted;
    private int position;

    RolloutStart(Records records, Stages stages, CommitState head) {
        this.records = records;
        this.roster = records.roster();
        this.staging = records.header().getStagingBuilder();
        this.stages = stages;
        this.head = head;
        this.halted = roster.rollouts().stream().filter(Holds::isHalted).toList();
    }

    /** Begins a roll-out, if one may begin and finds a target; returns it, or null. */
    OpenRollout.@Nullable Builder run(long now) {
        List<List<Pending>> taken = mayBegin() ? take() : List.of();
        if (taken.isEmpty()) {
            return null;
        }
        OpenRollout.Builder rollout = staging.setCount(staging.getCount() + 1)
                .addRolloutsBuilder()
                .setNumber(staging.getCount())
                .setCommit(RecordIds.bytes(head.commit().id()))
                .setSequence(head.commit().sequence())
                .setBegan(now);
        WaveSizes sizes = new WaveSizes(staging.getPolicy().getWaves());
        // Agents that an outage has kept away can all return at once, so some of them must prove the change if no other
        // target does.
        Predicate<List<Pending>> isAbsent = rows -> rows.get(0).getAbsent();
        boolean countsAbsent = taken.stream().allMatch(this::wasFailing)
                && taken.stream().filter(isAbsent).count()
                        > sizes.ends(taken.size()).first();
        Map<Boolean, List<List<Pending>>> byFailure = taken.stream()
                .collect(Collectors.partitioningBy(rows -> wasFailing(rows) && !(countsAbsent && isAbsent.test(rows))));
        List<Unit> units = units(byFailure.getOrDefault(false, List.of()), field(rollout));
        for (List<Unit> wave : WavePlan.of(sizes, units)) {
            int index = rollout.getWavesCount();
            boolean fits = index < WaveSizes.WAVES_MAX;
            if (fits) {
                rollout.addWavesBuilder()
                        .setPlanned(wave.size())
                        .setValue(shortened(wave.get(0).value().text()));
            }
            wave.forEach(unit -> add(rollout, unit.rows(), index, fits));
        }
        byFailure.getOrDefault(true, List.of()).forEach(rows -> add(rollout, rows, rollout.getWavesCount(), true));
        return rollout;
    }

    private boolean mayBegin() {
        return staging.getRolloutsCount() < ROLLOUTS_MAX
                && roster.rollouts().stream()
                        .allMatch(rollout ->
                                (rollout.getWave() > 0 && !rollout.getIsCutShort()) || Holds.isHalted(rollout))
                && (halted.isEmpty() || halted.get(0).getNumber() != staging.getSearched());
    }

    /**
     * Returns the queued targets, with those of a move together. Of several halted roll-outs the newest limits them, or each commit of a
     * bad correction would find a new canary among the targets of an older one.
     */
    private List<List<Pending>> take() {
        List<List<Pending>> taken = new ArrayList<>();
        Set<String> connected = new HashSet<>();
        roster.queued().forEach(path -> {
            List<Pending> unit = connected.contains(path) ? List.of() : Handovers.connected(records, path);
            if (unit.size() > 1) {
                unit.forEach(row -> connected.add(Records.path(row)));
            }
            if (unit.stream().allMatch(Roster::isQueued)
                    && unit.stream()
                            .anyMatch(row -> halted.isEmpty()
                                    || roster.member(halted.get(0).getNumber(), Records.path(row)) != null)) {
                taken.add(unit);
            }
        });
        staging.setSearched(halted.isEmpty() ? 0 : halted.get(0).getNumber());
        return taken;
    }

    /** A field that the schema has lost stops the roll-out. An exception would stop rollbacks too. */
    private WaveField field(OpenRollout.Builder rollout) {
        TargetPattern pattern = TargetPattern.parse(records.header().getPattern());
        try {
            return new WaveField(staging.getPolicy().getWaveBy(), pattern, head);
        } catch (InvalidPathException e) {
            rollout.setStop("its waves are not in the order of --wave-by: " + e.getMessage());
            return new WaveField("", pattern, head);
        }
    }

    /** The cause of a halt counts all the same, since it has to prove the correction. */
    private boolean wasFailing(List<Pending> rows) {
        return rows.stream().anyMatch(row -> !row.getError().isEmpty())
                && rows.stream().map(Records::path).noneMatch(roster::isCause);
    }

    /** Describes targets for the plan. Only a field, or a target that no comparison has made due, needs reads of the store. */
    private List<Unit> units(List<List<Pending>> taken, WaveField field) {
        boolean reads = !staging.getPolicy().getWaveBy().isEmpty()
                || taken.stream()
                        .anyMatch(rows -> rows.get(0).getStage().getPresent().isEmpty());
        List<String> paths =
                taken.stream().map(rows -> Records.path(lead(rows))).toList();
        Iterator<List<Pending>> rows = taken.iterator();
        return (reads ? head.readingAhead(paths, records) : paths.stream())
                .map(path -> unit(path, rows.next(), field))
                .toList();
    }

    /** Returns the target that stands for connected ones: the new path of a move. */
    private static Pending lead(List<Pending> rows) {
        return rows.size() == 1
                ? rows.get(0)
                : rows.stream().filter(row -> !row.getRemoved()).findFirst().orElse(rows.get(0));
    }

    private Unit unit(String path, List<Pending> rows, WaveField field) {
        Pending row = lead(rows);
        Kind kind = switch (Agenda.kind(row)) {
            case REMOVAL -> Kind.REMOVAL;
            case ADDITION -> Kind.ADDITION;
            case ARRIVAL, UPDATE ->
                row.getUncertain() && head.isSameFor(path, records.result(path)) ? Kind.REPETITION : Kind.UPDATE;
        };
        return new Unit(rows.stream().map(stages::withPresent).toList(), field.of(path, records), kind, row.getSince());
    }

    /** @param calls false for targets that only wait for the end of the roll-out, as changed ones do */
    private void add(OpenRollout.Builder rollout, List<Pending> rows, int wave, boolean calls) {
        for (Pending row : rows) {
            String path = Records.path(row);
            boolean counts = wave < rollout.getWavesCount() && (rows.size() == 1 || !row.getRemoved());
            roster.put(
                    rollout,
                    path,
                    Member.newBuilder()
                            .setWave(wave)
                            .setPosition(position)
                            .setSince(row.getSince())
                            .setCounts(counts));
            records.putStage(
                    row,
                    row.getStage().toBuilder()
                            .setRollout(rollout.getNumber())
                            .setWave(wave)
                            .setAwaited(counts)
                            .setState(calls ? stages.present(row) : ByteString.EMPTY)
                            .clearPresent()
                            .setChanged(!calls));
        }
        position++;
    }

    private static String shortened(String value) {
        return value.codePointCount(0, value.length()) <= VALUE_CHARS_MAX
                ? value
                : value.substring(0, value.offsetByCodePoints(0, VALUE_CHARS_MAX)) + "…";
    }
}
