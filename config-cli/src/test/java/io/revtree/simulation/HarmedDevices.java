package io.revtree.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The devices of one reconciler with waves that have a harmful VLAN. Each such VLAN comes from one step. */
final class HarmedDevices {

    static final int FIRST_VLAN = 7_000;

    private final Map<String, String> vlans = new TreeMap<>();
    private final List<String> breaches = new ArrayList<>();
    private boolean isWatching;
    private int lastFreed;

    static boolean isHarmful(String vlan) {
        return !vlan.isEmpty() && Integer.parseInt(vlan) >= FIRST_VLAN;
    }

    /** Notes that waves hold the VLANs of all later steps: they are switched on, or an admin has passed them for the last time. */
    void watchAfter(Step step) {
        isWatching = true;
        lastFreed = FIRST_VLAN + step.number();
    }

    void stopWatching() {
        isWatching = false;
    }

    boolean isHarmed(String address) {
        return isWatching && isHarmful(vlans.getOrDefault(address, ""));
    }

    /** Notes the input of a device. One from which the tree has taken a VLAN only waits for its correction. */
    void receives(String address, String vlan, Supplier<Values> served) {
        if (!vlan.equals(vlans.put(address, vlan)) && isWatching && isHarmful(vlan)) {
            Values tree = served.get();
            List<String> others = tree.devices().stream()
                    .filter(path -> tree.get(path, "vlan").equals(vlan))
                    .map(path -> tree.get(path, "ip"))
                    .filter(other -> !other.equals(address) && vlan.equals(vlans.get(other)))
                    .toList();
            if (others.isEmpty()) {
                if (Collections.frequency(vlans.values(), vlan) > 1) {
                    ProductExemption.AWAITED_CORRECTION.use();
                }
            } else if (!ProductExemption.FREED_VALUE.excuses(Integer.parseInt(vlan) <= lastFreed)) {
                breaches.add(address + " got the VLAN " + vlan + " beside " + others);
            }
        }
    }

    /** A driver cannot throw this: the reconciler would record it as a failed call. */
    void check() {
        Promise.CANARY_COMES_FIRST.check(breaches.isEmpty(), breaches);
    }
}
