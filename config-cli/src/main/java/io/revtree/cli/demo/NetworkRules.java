package io.revtree.cli.demo;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The rules, the inheritance and the secret that both demonstrations add to the example network. In its file, they would bind every tree. */
final class NetworkRules {

    /** The container that each field refers to. */
    static final SortedMap<String, String> REFERENCES = Collections.unmodifiableSortedMap(new TreeMap<>(Map.of(
            "access.Device.adapter", "/adapters",
            "access.Device.parent_id", "/devices",
            "access.LogicalDevice.root_device_id", "/devices")));

    /** A vendor has one adapter. Unique values are not inherited, so the vendor of a device stays its own. */
    static final List<String> UNIQUE = List.of("access.Device.serial_number", "access.Adapter.vendor");

    static final String HEIR = "access.Device";
    static final String LAYERS = "adapter";

    static final String SECRET = "access.Device.snmp_community";

    private NetworkRules() {}
}
