package io.revtree.internal.workflow.reconciler.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** The judge of the promises of roll-outs with a first wave of one. It knows only the tree, the devices, their passed inputs, and the ends of waves. */
final class DeviceOracle {

    private final Map<String, Map<String, String>> devices;
    private final Map<String, Map<String, String>> tree;
    private final Map<String, Map<String, String>> passed;
    private final Set<String> off;
    private final ToIntFunction<String> rings;
    private final int tolerance;
    private final Set<List<Object>> received = new HashSet<>();
    private final Map<String, String> groups = new HashMap<>();
    private final Set<Integer> ringsOfWave = new HashSet<>();
    private final Map<String, Set<String>> harmedInWave = new HashMap<>();

    /** The values that a host of a kind has had without harm at the end of a wave. */
    private final Set<ValueInKind> tried = new HashSet<>();

    private final Map<ValueInKind, String> canariesOfWave = new HashMap<>();
    private boolean hasCanaryPerKind;

    /** The hosts that a value has harmed only after a change of their kinds. */
    final Set<String> joined = new HashSet<>();

    /** The inputs that the sound, present hosts wanted when the wave was chosen. */
    private final Map<String, Map<String, String>> wantedBySound = new HashMap<>();

    private boolean haveOnlyNewHostsFailed = true;

    private record ValueInKind(String field, String value, String kind) {}

    DeviceOracle(
            Map<String, Map<String, String>> tree,
            Map<String, Map<String, String>> devices,
            Map<String, Map<String, String>> passed,
            Set<String> off,
            ToIntFunction<String> rings,
            int tolerance) {
        this.tree = tree;
        this.devices = devices;
        this.passed = passed;
        this.off = off;
        this.rings = rings;
        this.tolerance = tolerance;
    }

    /** Notes a commit. Its values for single hosts are one bad change, unless a good one in the same field can be their canary. */
    void committed(long commit, Map<String, Map<String, String>> previous) {
        Map<String, List<String>> changed = new HashMap<>();
        tree.forEach((host, node) -> node.forEach((field, value) -> {
            if (!value.equals(previous.getOrDefault(host, Map.of()).get(field))) {
                changed.computeIfAbsent(field, first -> new ArrayList<>()).add(value);
            }
        }));
        changed.forEach((field, values) -> {
            boolean areAllBad = values.stream().allMatch(value -> value.startsWith("!"));
            if (!areAllBad
                    && values.stream()
                                    .filter(value -> value.startsWith("!") && value.contains("/"))
                                    .count()
                            > 1) {
                PlannerExemption.GOOD_CANARY.use();
            }
            values.stream()
                    .filter(value -> value.contains("/"))
                    .forEach(value -> groups.put(field + value, areAllBad ? "the values of commit " + commit : value));
        });
    }

    void belongsToScript(String field, String value, int script) {
        groups.put(field + value, "the values of script " + script);
    }

    void waveEnded() {
        ringsOfWave.clear();
        harmedInWave.clear();
        canariesOfWave.clear();
        devices.values().stream()
                .distinct()
                .filter(input -> !ModelFleet.isBad(input))
                .forEach(input -> input.keySet().forEach(field -> tried.addAll(inKinds(field, input))));
        wantedBySound.clear();
        tree.keySet().stream().filter(this::isSound).forEach(host -> wantedBySound.put(host, tree.get(host)));
    }

    void hostsAreOff() {
        haveOnlyNewHostsFailed = false;
    }

    private boolean isNew(String host) {
        return passed.getOrDefault(host, Map.of()).isEmpty();
    }

    private boolean isSound(String host) {
        Map<String, String> input = devices.getOrDefault(host, Map.of());
        return !isNew(host) && !off.contains(host) && input.equals(passed.get(host)) && !ModelFleet.isBad(input);
    }

    /** A new host gets a value that sound hosts carry too only after one of them has passed it, unless none is present. */
    private void requireSoundCanary(String host, String field, Map<String, String> input) {
        for (ValueInKind value : inKinds(field, input)) {
            wantedBySound.forEach((other, wanted) -> require(
                    tried.contains(value)
                            || !inKinds(field, wanted).contains(value)
                            || !(isSound(other) && wanted.equals(tree.get(other)))
                            || PlannerExemption.LOWER_RING.excuses(rings.applyAsInt(host) < rings.applyAsInt(other)),
                    () -> "the new " + host + " tries " + value + " before " + other));
        }
    }

    /** The failure of a new host halts only additions. The waves must have come to rest. */
    void requireThatNewHostsHoldNoOthers(List<String> behind) {
        List<String> held = behind.stream().filter(host -> !isNew(host)).toList();
        require(held.isEmpty() || !haveOnlyNewHostsFailed, () -> "a new host holds " + held);
    }

    void promiseCanaryPerKind() {
        hasCanaryPerKind = true;
        waveEnded();
    }

    private static List<ValueInKind> inKinds(String field, Map<String, String> input) {
        return ModelFleet.kinds(input).stream()
                .map(kind -> new ValueInKind(field, input.getOrDefault(field, ""), kind))
                .toList();
    }

    /** A wave has at most one carrier of each kind on which the change has not passed. */
    private void requireOneCanaryPerKind(String host, String field, Map<String, String> input) {
        for (ValueInKind value : inKinds(field, input)) {
            String canary = tried.contains(value) ? host : canariesOfWave.computeIfAbsent(value, first -> host);
            require(canary.equals(host), () -> canary + " and " + host + " try " + value + " in one wave");
        }
    }

    void receives(String host, Map<String, String> input) {
        Map<String, String> old = devices.getOrDefault(host, Map.of());
        received.add(List.of(host, old));
        haveOnlyNewHostsFailed &= isNew(host) || !ModelFleet.isBad(input);
        boolean isUnknown = !received.contains(List.<Object>of(host, input));
        if (isUnknown) {
            ringsOfWave.add(rings.applyAsInt(host));
            require(ringsOfWave.size() == 1, () -> "one wave has the rings " + ringsOfWave);
        } else if (!ringsOfWave.isEmpty() && !ringsOfWave.contains(rings.applyAsInt(host))) {
            PlannerExemption.EARLIER_INPUT.use();
        }
        input.forEach((field, value) -> {
            if (value.equals(old.get(field))) {
                if (ModelFleet.isBad(value, input) && !ModelFleet.isBad(value, old)) {
                    joined.add(host);
                }
                return;
            }
            if (ModelFleet.isBad(value, input) && !PlannerExemption.HARMED_HOST.excuses(ModelFleet.isBad(old))) {
                harms(host, field, groups.getOrDefault(field + value, value));
            }
            if (isNew(host)) {
                requireSoundCanary(host, field, input);
            }
            if (hasCanaryPerKind && isUnknown && !PlannerExemption.HARMED_HOST.excuses(ModelFleet.isBad(old))) {
                requireOneCanaryPerKind(host, field, input);
            }
        });
    }

    private void harms(String host, String field, String value) {
        Set<String> inWave = harmedInWave.computeIfAbsent(field + value, first -> new HashSet<>());
        inWave.add(host);
        require(inWave.size() <= 1 + tolerance, () -> inWave + " get " + value + " in one wave");
        // A host from which alone the tree has taken the value only waits for its correction.
        List<String> others = devices.keySet().stream()
                .filter(other ->
                        value.equals(devices.getOrDefault(other, Map.of()).get(field)))
                .filter(other -> ModelFleet.isBad(value, devices.getOrDefault(other, Map.of())))
                .filter(other -> !PlannerExemption.NEW_HOST.excuses(isNew(other) && !isNew(host)))
                .filter(other -> !PlannerExemption.JOINED_KIND.excuses(joined.contains(other)))
                .filter(other -> !PlannerExemption.AWAITED_CORRECTION.excuses(
                        !value.equals(tree.getOrDefault(other, Map.of()).get(field))))
                .toList();
        require(others.size() <= tolerance, () -> host + " gets " + value + " beside " + others);
    }

    private static void require(boolean promise, Supplier<String> breach) {
        if (!promise) {
            throw new AssertionError(breach.get());
        }
    }
}
