package io.revtree.simulation;

import java.util.List;
import java.util.Set;

/** One field of one node. */
record Cell(String path, String field) implements Comparable<Cell> {
    /** The fields that are secret, or can become so. */
    static final Set<String> SECRET_FIELDS = Set.of("pw", "pin", "pwd");

    /** The fields that a device can inherit. */
    static final List<String> INHERITED_FIELDS = List.of("dns", "pwd");

    /** The fields that a migration can remove. */
    static final List<String> REMOVABLE_FIELDS = List.of("fax", "pager");

    boolean isWithin(String place) {
        return path.equals(place) || path.startsWith(place + "/");
    }

    @Override
    public int compareTo(Cell other) {
        return path.equals(other.path) ? field.compareTo(other.field) : path.compareTo(other.path);
    }

    @Override
    public String toString() {
        return path + " " + field;
    }
}
