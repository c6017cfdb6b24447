package io.revtree.simulation;

/** One field of one node. */
record Cell(String path, String field) implements Comparable<Cell> {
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
