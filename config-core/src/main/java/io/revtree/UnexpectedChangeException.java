package io.revtree;

import java.util.List;

/** Thrown when a commit would make another change than the {@link CommitOptions#expect expected} one. Nothing was committed. */
public final class UnexpectedChangeException extends ConfigException {

    private static final long serialVersionUID = 1L;

    private final transient ChangeId expected;
    private final transient ConfigPreview now;

    /**
     * Creates the exception.
     *
     * @param expected the id of the change that the commit had to make
     * @param now the change that it would make
     */
    public UnexpectedChangeException(ChangeId expected, ConfigPreview now) {
        super(
                FaultKind.CONFLICT,
                null,
                "the commit would not make the expected change " + expected + ", but "
                        + (now.changeId() == null ? "another one" : now.changeId())
                        + (now.changes().isEmpty() ? ", which changes no node" : "")
                        + "; nothing was committed; review that change, and expect its id");
        this.expected = expected;
        this.now = now;
    }

    /**
     * Returns this refusal with another view of the change, such as the part that a caller may read.
     *
     * @param shown the preview
     * @return the exception
     */
    public UnexpectedChangeException with(ConfigPreview shown) {
        return new UnexpectedChangeException(expected, shown);
    }

    /**
     * Returns the change that the commit would have made.
     *
     * @return its changes, its violations and its id
     */
    public ConfigPreview preview() {
        return now == null ? new ConfigPreview(List.of(), List.of()) : now;
    }
}
