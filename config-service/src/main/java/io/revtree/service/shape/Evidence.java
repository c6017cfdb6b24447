package io.revtree.service.shape;

/**
 * The spot in the input at which the user can check a guess. It never has the value.
 *
 * @param name the innermost name or the heading above the value
 * @param file the name of the file
 * @param position such as {@code line 3} or {@code row 3}; empty if it was not looked up
 */
public record Evidence(String name, String file, String position) {
    /** Returns the file with the position. */
    public String where() {
        return position.isEmpty() ? file : file + ", " + position;
    }
}
