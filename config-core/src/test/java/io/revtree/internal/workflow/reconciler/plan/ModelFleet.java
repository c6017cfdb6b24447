package io.revtree.internal.workflow.reconciler.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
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
 * ends with a slash differs for each host. Each letter of the field {@link #KINDS} is a kind of its host.
 */
final class ModelFleet {

    static final String REFUSED = "!refused";
    static final String HARMFUL = "!harmful";
    static final String DEADLY = "!deadly";

    /** A value that is harmful only for the hosts of the kind {@code y}. */
    static final String HARMFUL_FOR_Y = "?y";

    static final String KINDS = "kinds";
    static final Map<String, String> INITIAL = Map.of("a", "0", "b", "0", "c", "0");

    final Map<String, Map<String, String>> tree = new TreeMap<>();
    final Map<String, Map<String, String>> devices = new TreeMap<>();
    final Set<String> off = new TreeSet<>();
    final RolloutState state = new RolloutState(
            new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), RolloutState.Counters.NONE);

    final DeviceOracle oracle;

    private final WaveRules rules;
    private final int rings;
    private final Map<String, Map<String, String>> passed = new HashMap<>();
    private final List<String> called = new ArrayList<>();
    private final Set<String> repeated = new HashSet<>();
    private Map<String, Map<String, String>> previous;
    private boolean hasKinds;
    private long commit;
    private int author;

    ModelFleet(int hosts, int rings, String sizes, int tolerance, boolean excusesAbsent) {
        this.rings = rings;
        hosts(0, hosts).forEach(host -> tree.put(host, INITIAL));
        devices.putAll(tree);
        passed.putAll(tree);
        previous = Map.copyOf(tree);
        oracle = new DeviceOracle(tree, devices, passed, off, this::ring, tolerance);
        rules = new WaveRules(new WaveSizes(sizes), tolerance, excusesAbsent, "10m");
    }

    /** Gives the hosts these kinds in turn, as if they had always had them, and each kind a canary. */
    ModelFleet withKinds(String... kinds) {
        hasKinds = true;
        List<String> hosts = List.copyOf(tree.keySet());
        for (int i = 0; i < hosts.size(); i++) {
            edit(List.of(hosts.get(i)), KINDS, kinds[i % kinds.length]);
        }
        devices.putAll(tree);
        passed.putAll(tree);
        previous = Map.copyOf(tree);
        oracle.promiseCanaryPerKind();
        return this;
    }

    boolean hasKinds() {
        return hasKinds;
    }

    /** Returns the kinds of a host with an input. Hosts without any are a kind too. */
    static List<String> kinds(Map<String, String> input) {
        return List.of(input.getOrDefault(KINDS, "").split(""));
    }

    static boolean isBad(String value, Map<String, String> input) {
        return value.startsWith("!")
                || (value.startsWith(HARMFUL_FOR_Y) && kinds(input).contains("y"));
    }

    static boolean isBad(Map<String, String> input) {
        return input.values().stream().anyMatch(value -> isBad(value, input));
    }

    /** Returns a planner for the last commit. */
    Planner planner() {
        return new Planner(
                state,
                rules,
                commit,
                new RolloutRecord.Start(ByteString.EMPTY, 0),
                (target, changes) -> passed.put(target.path(), device(target.path())));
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
            if (hasKinds) {
                node.putIfAbsent(KINDS, "");
            }
            node.put(field, value.endsWith("/") ? value + host : value);
            tree.put(host, node);
        }
    }

    void correct(String value) {
        commit(() -> Map.copyOf(tree)
                .forEach((host, node) -> node.forEach((field, old) -> {
                    if (old.startsWith("!") || old.startsWith(HARMFUL_FOR_Y)) {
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
        commit++;
        oracle.committed(commit, previous);
        List<String> touched = all().stream()
                .filter(host -> !wanted(host).equals(previous.getOrDefault(host, Map.of())))
                .toList();
        boolean mends =
                touched.stream().map(state::target).allMatch(target -> target != null && target.failure() != null);
        touched.forEach(host -> describe(host, mends, restores));
        follow();
    }

    void retry(List<String> hosts) {
        planner().retry(hosts::contains);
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
        RolloutTarget old = state.target(host);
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
                && ((old != null && old.isExposed())
                        ? Change.ids(known).contains(repetition.id())
                        : repeated.contains(host))) {
            changes.add(repetition);
        }
        changes.replaceAll(change -> known.stream()
                .filter(each -> each.id() == change.id())
                .findFirst()
                .orElse(change.madeBy(commit, author, restores)));
        Ring ring = rings == 1 ? Ring.UNSET : new Ring(ring(host), "ring");
        List<Long> kinds = kinds(tree.getOrDefault(host, device(host))).stream()
                .filter(kind -> hasKinds)
                .map(kind -> StableHash.of(0, kind))
                .toList();
        var pending = new PendingChanges(
                changes, ring, kinds, "", old == null ? commit : old.pending().since(), ByteString.EMPTY);
        planner().handle(host, new RolloutEvent.Changed(pending, mends));
    }

    /** Tells the planner the state of each target, and makes the calls that need no wave. */
    void follow() {
        for (String host : all()) {
            if (state.target(host) == null
                    && !repeated.contains(host)
                    && wanted(host).equals(passed.getOrDefault(host, Map.of()))) {
                continue;
            }
            describe(host, false, false);
            planner()
                    .handle(
                            host,
                            new RolloutEvent.PresenceKnown(
                                    off.contains(host) ? Presence.ABSENT : Presence.PRESENT, false));
            if (needsCall(host)) {
                planner().handle(host, RolloutEvent.OfDevice.NEEDS_CALL);
            } else if (!has(device(host), REFUSED)) {
                planner().handle(host, RolloutEvent.OfDevice.UP_TO_DATE);
            }
            RolloutTarget target = state.target(host);
            if (target != null && target.isFree() && !off.contains(host) && needsCall(host)) {
                call(host);
            }
        }
        planner().updateHalts();
        state.halts()
                .forEach(halt ->
                        assertThat(state.rollouts()).map(RolloutRecord::number).containsAll(halt.rollouts()));
    }

    private boolean needsCall(String host) {
        return repeated.contains(host) || !wanted(host).equals(device(host));
    }

    // Waves

    /** Opens a wave if none is open, and makes up to some of the calls that are allowed. */
    void open(int calls) {
        if (!state.hasOpenWave()) {
            oracle.waveEnded();
        }
        planner().waves().open();
        follow();
        int left = calls;
        for (String host : state.targets().stream().map(RolloutTarget::path).toList()) {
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
        oracle.hostsAreOff();
        follow();
    }

    private boolean mayCall(String host) {
        RolloutTarget target = state.target(host);
        if (target == null || off.contains(host)) {
            return false;
        }
        WaveStage stage = target.stage();
        boolean mayRetry = stage.retryPermit() == RetryPermit.UNLIMITED
                || (stage.retryPermit() == RetryPermit.NEEDS_SLOT && state.hasRetrySlot());
        return stage instanceof WaveStage.Admitted
                || (needsCall(host)
                        && (stage instanceof WaveStage.Called || (stage instanceof WaveStage.Waiting && mayRetry)));
    }

    private void call(String host) {
        oracle.receives(host, wanted(host));
        devices.put(host, wanted(host));
        repeated.remove(host);
        called.add(host);
        planner().handle(host, new RolloutEvent.PresenceKnown(Presence.PRESENT, false));
        planner().handle(host, RolloutEvent.OfDevice.CALL_BEGAN);
        if (has(device(host), REFUSED)) {
            planner().handle(host, RolloutEvent.OfDevice.CALL_REFUSED);
        } else {
            planner().handle(host, RolloutEvent.OfDevice.CALL_SUCCEEDED);
        }
        if (has(device(host), DEADLY)) {
            off.add(host);
        }
    }

    /** Lets the time of the wave end, and checks it. */
    void close() {
        if (state.hasOpenWave()) {
            planner().waves().requestProbes(member -> off.contains(member.path()));
            planner().waves().timeOut();
            planner()
                    .waves()
                    .close(state.targetsToCheck().stream().anyMatch(host -> isBad(device(host))) ? "ill" : null);
            follow();
        }
    }

    /** Runs waves until nothing more happens, and returns the number of calls in each one. */
    List<Integer> run() {
        List<Integer> sizes = new ArrayList<>();
        while (state.hasOpenWave() || state.needsChoice()) {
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
