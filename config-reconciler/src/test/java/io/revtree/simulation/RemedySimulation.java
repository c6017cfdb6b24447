package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.PUSH;
import static io.revtree.simulation.StagedFleet.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigTransaction;
import io.revtree.status.Deadline;
import io.revtree.status.RolloutHalt;
import io.revtree.status.RolloutHalt.Remedy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One run in which two teams commit good and bad values, completely decided by its seed. Each team has a profile with six switches. An
 * operator looks now and then, and only ever pastes the first remedy of the oldest halt.
 */
final class RemedySimulation {

    private static final int SWITCHES_PER_TEAM = 6;
    private static final int STEPS = 14;
    private static final int PASTES_MAX = 40;
    private static final List<Integer> BAD = List.of(StagedFleet.REFUSED, StagedFleet.BREAKING, StagedFleet.HARMFUL);

    /** The counts of a run. */
    enum Count {
        PASTED_REMEDIES,
        BAD_COMMITS,
        GOOD_COMMITS,
        /** A good commit was taken back in a halt with a bad suspect, since the same call or check had both. */
        GOOD_REVERTED_BESIDE_BAD,
        /** A good commit was taken back in another halt. */
        GOOD_REVERTED_ALONE,
        /** A switch stays ill, because it got a bad value before its first pass. No remedy takes commits back for such a target. */
        NEW_SWITCH_STAYS_ILL,
        /** A switch stays ill, because {@code --tolerate} lets it fail without a halt. */
        TOLERATED_SWITCH_STAYS_ILL
    }

    private record Team(String author, String profile, List<String> switches) {}

    private final Random random;
    private final StagedFleet fleet;
    private final PastingOperator operator;
    private final List<Team> teams = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private final Map<Count, Integer> counts = new HashMap<>();

    /** The ids of the teams' commits that no remedy has taken back. */
    private final Set<String> good = new HashSet<>();

    private final Set<String> bad = new HashSet<>();
    private int lastValue = 1;

    RemedySimulation(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L + 5);
        fleet = new StagedFleet(random, Duration.ofSeconds(1));
        operator = new PastingOperator(fleet);
    }

    List<String> steps() {
        return steps;
    }

    Map<Count, Integer> run() throws InterruptedException {
        String waves = Network.any(List.of("1,100%", "1,30%", "2,50%"), random);
        int tolerance = random.nextInt(4) == 0 ? 1 : 0;
        steps.add("waves " + waves + ", tolerance " + tolerance);
        fleet.run(2 * SWITCHES_PER_TEAM, push -> push.waves(waves).tolerate(tolerance), () -> {
            formTeams();
            for (int i = 0; i < STEPS; i++) {
                commitAnything(Network.any(teams, random));
                fleet.callsIn(random.nextInt(random.nextBoolean() ? 3 : 45));
                if (random.nextInt(3) > 0) {
                    pasteIfHalted();
                }
            }
            recover(tolerance);
        });
        return counts;
    }

    private void formTeams() {
        List<String> names = fleet.root().head().keys("/sites/a/switches").toList();
        teams.add(new Team("anna", "office", new ArrayList<>(names.subList(0, SWITCHES_PER_TEAM))));
        teams.add(new Team("ben", "lab", new ArrayList<>(names.subList(SWITCHES_PER_TEAM, names.size()))));
        fleet.root()
                .transactVoid(
                        edits -> teams.get(1).switches.forEach(name -> edits.setField(path(name), "profile", "lab")));
        fleet.callsIn(60);
    }

    private void commitAnything(Team team) {
        boolean isBad = random.nextInt(4) == 0;
        int value = isBad ? Network.any(BAD, random) : ++lastValue;
        String one = Network.any(team.switches, random);
        Consumer<ConfigTransaction> mtu = edits -> edits.setField("/profiles/" + team.profile, "mtu", value);
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> commit(team, "MTU " + value, isBad, null, mtu);
            case 3, 4 ->
                commit(
                        team,
                        "VLAN " + value + " for " + one,
                        isBad,
                        null,
                        edits -> edits.setField(path(one), "vlan", value));
            case 5, 6 ->
                commit(
                        team,
                        "VLAN " + value,
                        isBad,
                        null,
                        edits -> team.switches.forEach(name -> edits.setField(path(name), "vlan", value)));
            case 7 ->
                team.switches.forEach(name -> commit(
                        team,
                        "script: VLAN " + value + " for " + name,
                        isBad,
                        null,
                        edits -> edits.setField(path(name), "vlan", value)));
            case 8 ->
                commit(team, "MTU " + value + " with a deadline", isBad, new Deadline(Duration.ofHours(5), null), mtu);
            case 9 ->
                commit(
                        team,
                        "import: a switch and MTU " + value,
                        isBad,
                        null,
                        addition(team, ++lastValue).andThen(mtu));
            case 10 -> commit(team, "a switch with VLAN " + value, isBad, null, addition(team, value));
            default -> {
                if (team.switches.size() > 3 && team.switches.remove(one)) {
                    commit(team, "remove " + one, false, null, edits -> edits.remove(path(one)));
                }
            }
        }
    }

    private Consumer<ConfigTransaction> addition(Team team, int vlan) {
        String name = "n" + ++lastValue;
        team.switches.add(name);
        return edits -> edits.put(
                path(name),
                StagedFleet.node(name, vlan).toBuilder()
                        .setProfile(team.profile)
                        .build());
    }

    private void commit(
            Team team, String what, boolean isBad, @Nullable Deadline deadline, Consumer<ConfigTransaction> edits) {
        CommitOptions options = CommitOptions.standard().author(team.author);
        ConfigBranch branch = fleet.root().with(deadline == null ? options : options.deadline(deadline));
        String before = branch.refresh().commit().id().toString();
        String id = StagedFleet.commit(branch, edits);
        if (!id.equals(before)) {
            (isBad ? bad : good).add(id);
            count(isBad ? Count.BAD_COMMITS : Count.GOOD_COMMITS);
            steps.add(id.substring(0, 12) + " " + team.author + ": " + what);
        }
    }

    /** Pastes a remedy for the oldest halt that is not that of an ill new switch. Returns false if there is no such halt. */
    private boolean pasteIfHalted() {
        RolloutHalt halt = fleet.rollouts().halts().stream()
                .filter(each -> !isOfIllAddition(each))
                .findFirst()
                .orElse(null);
        if (halt == null) {
            return false;
        }
        Remedy remedy = halt.remedies().get(0);
        steps.add("paste " + remedy.command() + " for " + halt.title() + " at " + halt.causes() + "; " + halt.note());
        operator.paste(remedy);
        count(Count.PASTED_REMEDIES);
        List<String> ids = remedy.commits().stream().map(Object::toString).toList();
        boolean hasBad = Stream.concat(
                        ids.stream(),
                        halt.suspects().stream().map(each -> each.commit().toString()))
                .anyMatch(bad::contains);
        ids.stream()
                .filter(good::remove)
                .forEach(id -> count(hasBad ? Count.GOOD_REVERTED_BESIDE_BAD : Count.GOOD_REVERTED_ALONE));
        return true;
    }

    /** Such a halt asks for a correction, which this operator cannot make. */
    private boolean isOfIllAddition(RolloutHalt halt) {
        return halt.heldPlaces().equals(List.of("new targets"))
                && halt.causes().stream().map(StagedFleet::name).anyMatch(this::isIll);
    }

    private boolean isIll(String name) {
        StagedFleet.Config config = fleet.devices.get(name);
        return config != null && BAD.stream().anyMatch(config::has);
    }

    private void recover(int tolerance) {
        for (int pastes = 0, idle = 0; idle < 6 && !isSettled(); ) {
            fleet.callsIn(40);
            idle = pasteIfHalted() ? 0 : idle + 1;
            assertThat(idle == 0 ? ++pastes : pastes)
                    .as("the remedies after the last commit")
                    .isLessThan(PASTES_MAX);
        }
        List<String> ill = new ArrayList<>(
                fleet.devices.keySet().stream().filter(this::isIll).toList());
        boolean hasIllAddition = false;
        for (RolloutHalt halt : fleet.rollouts().halts()) {
            hasIllAddition |=
                    ill.removeAll(halt.causes().stream().map(StagedFleet::name).toList());
        }
        if (tolerance > 0 && !ill.isEmpty()) {
            assertThat(ill).allMatch(name -> fleet.status(name).error() != null);
            count(Count.TOLERATED_SWITCH_STAYS_ILL);
            return;
        }
        assertThat(ill).as("the ill switches outside of halts").isEmpty();
        if (hasIllAddition) {
            count(Count.NEW_SWITCH_STAYS_ILL);
        } else {
            assertThat(isSettled()).as(() -> "the end of " + fleet.rollouts()).isTrue();
        }
    }

    private boolean isSettled() {
        return fleet.reconcilers().status(PUSH).hasArrived()
                && fleet.rollouts().open().isEmpty();
    }

    private void count(Count count) {
        counts.merge(count, 1, Integer::sum);
    }
}
