package io.revtree.simulation;

import java.util.Set;

/** One field of one node. */
record Cell(String path, String field) implements Comparable<Cell> {
    /** The fields that are secret, or can become so. */
    static final Set<String> SECRET_FIELDS = Set.of("pw", "pin");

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
