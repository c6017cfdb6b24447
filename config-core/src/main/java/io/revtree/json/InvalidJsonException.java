package io.revtree.json;

import io.revtree.ConfigException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Thrown if a text does not follow the syntax of JSON, or does not fit the type of its message. The message names the position, the place
 * and the remedy.
 */
public final class InvalidJsonException extends ConfigException {

    private static final long serialVersionUID = 1L;

    private static final Pattern POSITION = Pattern.compile("line (\\d+)(?:, column (\\d+))?");

    private final String position;
    private final String place;
    private final String problem;

    /**
     * Creates the exception for a text that does not follow its syntax.
     *
     * @param position the position in the text, as in {@code line 7}
     * @param problem what is wrong there, and what would be right
     */
    public InvalidJsonException(String position, String problem) {
        super(null, position + ": " + problem);
        this.position = position;
        this.place = "";
        this.problem = problem;
    }

    /**
     * Creates the exception for a text that a parser refused.
     *
     * @param position the position in the text, as in {@code line 7}
     * @param problem what is wrong there, and what would be right
     * @param cause the exception of the parser
     */
    public InvalidJsonException(String position, String problem, Throwable cause) {
        super(null, position + ": " + problem, cause);
        this.position = position;
        this.place = "";
        this.problem = problem;
    }

    /** Creates the exception for a value that does not fit its field, in a message of the given type. */
    InvalidJsonException(UnfitJsonException fault, String position, String type) {
        super(null, position + ", " + fault.place() + " of " + type + ": " + fault.getMessage(), fault);
        this.position = position;
        this.place = fault.place();
        this.problem = String.valueOf(fault.getMessage());
    }

    /**
     * Returns the line of the error.
     *
     * @return the line, counted from 1; 0 if it is not known
     */
    public int line() {
        return number(1);
    }

    /**
     * Returns the column of the error. A value of JSON that does not fit its field has only a line.
     *
     * @return the column, counted from 1; 0 if it is not known
     */
    public int column() {
        return number(2);
    }

    private int number(int group) {
        Matcher found = POSITION.matcher(position);
        return found.find() && found.group(group) != null ? Integer.parseInt(found.group(group)) : 0;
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
}
