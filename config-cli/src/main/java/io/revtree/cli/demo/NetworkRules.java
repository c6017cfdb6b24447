package io.revtree.cli.demo;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The rules and the secret that both demonstrations add to the example network. In its file, they would bind every tree. */
final class NetworkRules {

    /** The container that each field refers to. */
    static final SortedMap<String, String> REFERENCES = Collections.unmodifiableSortedMap(new TreeMap<>(Map.of(
            "access.Device.adapter", "/adapters",
            "access.Device.parent_id", "/devices",
            "access.LogicalDevice.root_device_id", "/devices")));

    static final String UNIQUE = "access.Device.serial_number";

    static final String SECRET = "access.Device.snmp_community";

    private NetworkRules() {}
}
