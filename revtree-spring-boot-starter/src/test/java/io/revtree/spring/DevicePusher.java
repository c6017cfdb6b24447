package io.revtree.spring;

import io.revtree.examples.access.Device;
import io.revtree.reconciler.Target;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The reconciler of the manual. */
class DevicePusher {

    /** Devices that only have a VLAN. */
    static class Devices {

        final Map<String, Integer> vlans = new ConcurrentHashMap<>();

        void setVlan(String path, int vlan) throws IOException {
            if (path.endsWith("unplugged")) {
                throw new IOException("no route to host");
            }
            vlans.put(path, vlan);
        }

        int vlan(String path) {
            return vlans.getOrDefault(path, 0);
        }

        void wipe(String path) {
            vlans.remove(path);
        }
    }

    final Devices devices = new Devices();

    @ConfigReconciler(value = "/devices/*", name = "push")
    void push(Target<Device> target) throws IOException {
        if (target.movedTo() != null) {
            return; // only renamed: a call for the new path follows
        }
        if (target.isRemoved()) {
            devices.wipe(target.path());
        } else {
            devices.setVlan(target.path(), target.wanted().getVlan());
        }
    }

    @ConfigDriftCheck("push")
    @Nullable
    String drift(Target<Device> target) {
        int vlan = devices.vlan(target.path());
        return vlan == target.wanted().getVlan() ? null : "the device has the VLAN " + vlan;
    }
}
