package io.revtree.internal.proto.json;

import io.revtree.ConfigException;
import io.revtree.FaultKind;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a text does not follow the syntax of JSON, or does not fit the type of its message. The message names the position, the place
 * and the remedy. It may quote the text, so a reader throws {@link #unquoted} wherever that part of the text can be a secret.
 */
public final class InvalidJsonException extends ConfigException {

    private static final long serialVersionUID = 1L;

    private final int line;
    private final int column;
    private final String place;
    private final String problem;
    private boolean lacksField;

    /** This fault without any part of the text; null if it has none. */
    private final @Nullable InvalidJsonException unquoted;

    /**
     * Creates the exception for a text that does not follow its syntax.
     *
     * @param position the position in the text
     * @param problem what is wrong there, and what would be right; it quotes nothing that can be a secret
     */
    public InvalidJsonException(TextPosition position, String problem) {
        this(position, "", position.toString(), problem, null);
    }

    /**
     * Creates the exception for a problem that quotes the text.
     *
     * @param position the position in the text
     * @param problem what is wrong there, and what would be right
     * @param unquoted the same without any part of the text
     */
    public InvalidJsonException(TextPosition position, String problem, String unquoted) {
        this(position, "", position.toString(), problem, new InvalidJsonException(position, unquoted));
    }

    /**
     * Creates the exception for a text that a parser refused.
     *
     * @param position the position in the text
     * @param problem what is wrong there, and what would be right
     * @param unquoted the same without any part of the text
     * @param cause the exception of the parser, which may quote the text too
     */
    public InvalidJsonException(TextPosition position, String problem, String unquoted, Throwable cause) {
        this(position, problem, unquoted);
        initCause(cause);
    }

    private InvalidJsonException(
            TextPosition position,
            String place,
            String heading,
            String problem,
            @Nullable InvalidJsonException unquoted) {
        super(FaultKind.INVALID, null, heading + ": " + problem);
        this.line = position.line();
        this.column = position.column();
        this.place = place;
        this.problem = problem;
        this.unquoted = unquoted;
    }

    /** Returns the exception for the value at a {@link #place}. The problem quotes nothing that can be a secret. */
    public static InvalidJsonException at(TextPosition position, String place, String problem) {
        return new InvalidJsonException(position, place, position + ", " + place, problem, null);
    }

    /** Returns the exception for a text that a type with more fields could take. The problem quotes nothing that can be a secret. */
    public static InvalidJsonException lackingField(TextPosition position, String problem) {
        InvalidJsonException fault = new InvalidJsonException(position, problem);
        fault.lacksField = true;
        return fault;
    }

    /** Returns the exception for a value that does not fit its field, in a message of the given type. */
    static InvalidJsonException of(UnfitJsonException fault, TextPosition position, String type) {
        InvalidJsonException unquoted = unfit(position, fault.unquotedPlace(), type, fault.unquoted(), null);
        InvalidJsonException whole = unfit(position, fault.place(), type, String.valueOf(fault.getMessage()), unquoted);
        whole.initCause(fault);
        whole.lacksField = fault.lacksField();
        unquoted.lacksField = fault.lacksField();
        return whole;
    }

    private static InvalidJsonException unfit(
            TextPosition position, String place, String type, String problem, @Nullable InvalidJsonException unquoted) {
        return new InvalidJsonException(position, place, position + ", " + place + " of " + type, problem, unquoted);
    }

    /**
     * Returns this fault for a text that may hold a secret.
     *
     * @return an exception with the same position and remedy, which quotes no value and has no cause
     */
    public InvalidJsonException unquoted() {
        return unquoted == null ? this : unquoted;
    }

    /**
     * Returns the line of the error.
     *
     * @return the line, counted from 1; 0 if it is not known
     */
    public int line() {
        return line;
    }

    /**
     * Returns the column of the error. A value of JSON that does not fit its field has only a line.
     *
     * @return the column, counted from 1; 0 if it is not known
     */
    public int column() {
        return column;
    }

    /**
     * Returns the path to the value that does not fit, as in {@code $.devices[3].vlan}.
     *
     * @return the path; empty if the text does not follow its syntax
     */
    public String place() {
        return place;
    }

    /**
     * Returns the message without the position and the place.
     *
     * @return what is wrong, and what would be right
     */
    public String problem() {
        return problem;
    }

    /**
     * Returns whether the text has a member for which its type has no field.
     *
     * @return true if a newer schema could accept the member
     */
    public boolean lacksField() {
        return lacksField;
    }
}
