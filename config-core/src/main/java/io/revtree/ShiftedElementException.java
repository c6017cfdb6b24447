package io.revtree;

/**
 * Thrown when a restore names an element of a container without keys, and the position may belong to another element by
 * now. Restore the whole container instead.
 */
public final class ShiftedElementException extends ConfigException {

    private static final long serialVersionUID = 1L;

    private final String container;

    /**
     * Creates the exception.
     *
     * @param path the absolute path that was to be restored
     * @param container the absolute path of the container whose elements have moved
     */
    public ShiftedElementException(String path, String container) {
        this(
                path,
                container,
                "the elements of " + container + " have no keys and have changed their positions, so this may be"
                        + " another element; restore " + container + " as a whole, or edit the element");
    }

    /**
     * Creates the exception with a message of its own.
     *
     * @param path the absolute path of the problem
     * @param container the container without keys, or the field path of a list in the node
     * @param problem what was wrong, and what would be right
     */
    public ShiftedElementException(String path, String container, String problem) {
        super(FaultKind.CONFLICT, path, problem);
        this.container = container;
    }

    /**
     * Returns the container whose elements have moved.
     *
     * @return its absolute path
     */
    public String container() {
        return container;
    }
}
