package io.revtree.internal.workflow.reconciler.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Invitation;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Load;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Presence;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Stage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * A tree and its devices as maps of texts, which a {@link Planner} connects. The beginning of a value says how it is bad, and a value that
 * ends with a slash differs for each host.
 */
final class ModelFleet {

    static final String REFUSED = "!refused";
    static final String HARMFUL = "!harmful";
    static final String DEADLY = "!deadly";
    static final Map<String, String> INITIAL = Map.of("a", "0", "b", "0", "c", "0");

    final Map<String, Map<String, String>> tree = new TreeMap<>();
    final Map<String, Map<String, String>> devices = new TreeMap<>();
    final Set<String> off = new TreeSet<>();
    final RolloutState state =
            new RolloutState(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new PassedTargets(new TreeMap<>()));
    final Planner planner;
    final DeviceOracle oracle;

    private final int rings;
    private final Map<String, Map<String, String>> passed = new HashMap<>();
    private final List<String> called = new ArrayList<>();
    private final Set<String> repeated = new HashSet<>();
    private Map<String, Map<String, String>> previous;
    private long commit;
    private int author;

    ModelFleet(int hosts, int rings, String sizes, int tolerance, boolean excusesAbsent) {
        this.rings = rings;
        hosts(0, hosts).forEach(host -> tree.put(host, INITIAL));
        devices.putAll(tree);
        passed.putAll(tree);
        previous = Map.copyOf(tree);
        oracle = new DeviceOracle(tree, devices, this::ring, tolerance);
        planner = new Planner(
                state,
                new WaveRules(new WaveSizes(sizes), tolerance, excusesAbsent, "10m"),
                new RolloutRecord.Start(ByteString.EMPTY, 0),
                carrier -> passed.put(carrier.path(), device(carrier.path())));
    }

    static List<String> hosts(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> "h" + Integer.toString(1000 + i).substring(1))
                .toList();
    }

    static boolean has(Map<String, String> input, String kind) {
        return input.values().stream().anyMatch(value -> value.startsWith(kind));
    }

    private int ring(String host) {
        return Integer.parseInt(host.substring(1)) % rings;
    }

    private Map<String, String> device(String host) {
        return devices.getOrDefault(host, Map.of());
    }

    private Map<String, String> wanted(String host) {
        return tree.getOrDefault(host, Map.of());
    }

    // Commits

    void set(List<String> hosts, String field, String value) {
        commit(() -> edit(hosts, field, value));
    }

    /** Makes a commit for each host, as an author of its own, while the waves go on. */
    void script(List<String> hosts, String field, String value) {
        author = (int) commit + 1;
        for (String host : hosts) {
            set(List.of(host), field, value + "/");
            oracle.belongsToScript(field, value + "/" + host, author);
            open();
        }
        author = 0;
    }

    /** Sets a field within a {@link #commit}, and adds the hosts that the tree lacks. */
    void edit(List<String> hosts, String field, String value) {
        for (String host : hosts) {
            Map<String, String> node = new TreeMap<>(tree.getOrDefault(host, INITIAL));
            node.put(field, value.endsWith("/") ? value + host : value);
            tree.put(host, node);
        }
    }

    void correct(String value) {
        commit(() -> Map.copyOf(tree)
                .forEach((host, node) -> node.forEach((field, old) -> {
                    if (old.startsWith("!")) {
                        edit(List.of(host), field, value);
                    }
                })));
    }

    void revert() {
        commit(restoring(), false);
    }

    /** Undoes the last commit as a deadline does, for values that all targets had passed. */
    void rollBack() {
        commit(restoring(), true);
    }

    private Runnable restoring() {
        Map<String, Map<String, String>> earlier = previous;
        return () -> {
            tree.clear();
            tree.putAll(earlier);
        };
    }

    void commit(Runnable edits) {
        commit(edits, false);
    }

    private void commit(Runnable edits, boolean restores) {
        previous = Map.copyOf(tree);
        edits.run();
        state.head = ++commit;
        oracle.committed(commit, previous);
        List<String> touched = all().stream()
                .filter(host -> !wanted(host).equals(previous.getOrDefault(host, Map.of())))
                .toList();
        boolean mends = touched.stream()
                .map(state.carriers::get)
                .allMatch(carrier -> carrier != null && carrier.failure() != null);
        touched.forEach(host -> describe(host, mends, restores));
        follow();
    }

    void retry(List<String> hosts) {
        planner.retry(hosts::contains);
        repeated.addAll(hosts);
        follow();
    }

    private Set<String> all() {
        Set<String> all = new TreeSet<>(tree.keySet());
        all.addAll(devices.keySet());
        all.addAll(previous.keySet());
        all.addAll(repeated);
        return all;
    }

    private void describe(String host, boolean mends, boolean restores) {
        Map<String, String> base = passed.getOrDefault(host, Map.of());
        RolloutTarget old = state.carriers.get(host);
        List<Change> known = old == null ? List.of() : old.changes();
        List<Change> changes = new ArrayList<>();
        if (base.isEmpty() != wanted(host).isEmpty()) {
            changes.add(Change.ofTarget(base.isEmpty() ? Change.Kind.ADDITION : Change.Kind.REMOVAL, host));
        }
        new TreeMap<>(wanted(host)).forEach((field, value) -> {
            if (!value.equals(base.get(field))) {
                changes.add(Change.of(Change.Kind.FIELD, field, field, value));
            }
        });
        Change repetition = Change.ofTarget(Change.Kind.REPETITION, host);
        if (changes.isEmpty()
                && ((old != null && old.isTouched())
                        ? Change.ids(known).contains(repetition.id())
                        : repeated.contains(host))) {
            changes.add(repetition);
        }
        changes.replaceAll(change -> known.stream()
                .filter(each -> each.id() == change.id())
                .findFirst()
                .orElse(change.madeBy(commit, author, restores)));
        Ring ring = rings == 1 ? Ring.UNSET : new Ring(ring(host), "ring");
        planner.wants(
                host,
                new Load(changes, ring, "", old == null ? commit : old.load().since(), ByteString.EMPTY),
                mends);
    }

    /** Tells the planner the state of each target, and makes the calls that need no wave. */
    void follow() {
        for (String host : all()) {
            if (!state.carriers.containsKey(host)
                    && !repeated.contains(host)
                    && wanted(host).equals(passed.getOrDefault(host, Map.of()))) {
                continue;
            }
            describe(host, false, false);
            planner.sighted(host, off.contains(host) ? Presence.ABSENT : Presence.PRESENT, false);
            if (needsCall(host)) {
                planner.lacks(host);
            } else if (!has(device(host), REFUSED)) {
                planner.has(host);
            }
            RolloutTarget carrier = state.carriers.get(host);
            if (carrier != null && carrier.isFree() && !off.contains(host) && needsCall(host)) {
                call(host);
            }
        }
        planner.settle();
        state.halts.values().forEach(halt -> assertThat(state.batches.keySet()).containsAll(halt.batches()));
    }

    private boolean needsCall(String host) {
        return repeated.contains(host) || !wanted(host).equals(device(host));
    }

    // Waves

    /** Opens a wave if none is open, and makes up to some of the calls that are allowed. */
    void open(int calls) {
        if (state.members == 0) {
            oracle.waveEnded();
        }
        planner.openWave();
        follow();
        int left = calls;
        for (String host : List.copyOf(state.carriers.keySet())) {
            if (mayCall(host) && left-- > 0) {
                call(host);
            }
        }
        follow();
    }

    void open() {
        open(Integer.MAX_VALUE);
    }

    /** Switches hosts on. Like agents, they ask before the planner chooses again. */
    void switchOn(Collection<String> hosts) {
        for (String host : List.copyOf(hosts)) {
            if (off.remove(host) && mayCall(host)) {
                call(host);
            }
        }
        follow();
    }

    void switchOff(Collection<String> hosts) {
        off.addAll(hosts);
        follow();
    }

    private boolean mayCall(String host) {
        RolloutTarget carrier = state.carriers.get(host);
        if (carrier == null || off.contains(host)) {
            return false;
        }
        boolean isInvited = carrier.invitation() == Invitation.OPEN
                || (carrier.invitation() == Invitation.SCARCE && state.seats > 0);
        return carrier.stage() == Stage.ADMITTED
                || (needsCall(host)
                        && (carrier.stage() == Stage.CALLED || (carrier.stage() == Stage.WAITING && isInvited)));
    }

    private void call(String host) {
        oracle.receives(host, wanted(host));
        devices.put(host, wanted(host));
        repeated.remove(host);
        called.add(host);
        planner.sighted(host, Presence.PRESENT, false);
        planner.called(host);
        if (has(device(host), REFUSED)) {
            planner.refused(host);
        } else {
            planner.applied(host);
        }
        if (has(device(host), DEADLY)) {
            off.add(host);
        }
    }

    /** Lets the time of the wave end, and checks it. */
    void close() {
        if (state.members > 0) {
            planner.summon(member -> off.contains(member.path()));
            planner.timeOut();
            planner.closeWave(state.targetsToCheck().stream().anyMatch(host -> has(device(host), "!")) ? "ill" : null);
            follow();
        }
    }

    /** Runs waves until nothing more happens, and returns the number of calls in each one. */
    List<Integer> run() {
        List<Integer> sizes = new ArrayList<>();
        while (state.members > 0 || !state.isChoiceCurrent) {
            if (sizes.size() > 500) {
                throw new AssertionError("the waves never end");
            }
            sizes.add(wave().size());
        }
        return sizes.stream().filter(size -> size > 0).toList();
    }

    /** Runs one wave, and returns the hosts that it has called. */
    List<String> wave() {
        called.clear();
        open();
        close();
        return List.copyOf(called);
    }

    List<String> with(String kind) {
        return devices.keySet().stream().filter(host -> has(device(host), kind)).toList();
    }

    /** Returns the present hosts that lack their wanted input. */
    List<String> behind() {
        return all().stream()
                .filter(host -> !off.contains(host) && needsCall(host))
                .toList();
    }
}
