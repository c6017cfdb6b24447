package io.revtree;

import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The name of a value at any depth of a node. Differences, blame and conflicts print such paths, and every printed path can be parsed.
 * Immutable.
 *
 * <pre>
 * tls.server_name                   a field of a sub-message, or of the message in an Any
 * chains[0].filters[2]              elements of lists, by their positions
 * routes[name=web]                  the element whose field has a value
 * labels["topology.example/zone"]   an entry of a map
 * values.image.tag                  members of a Struct
 * routes[+]                         a new element at the end of a list
 * </pre>
 *
 * <p>A path is only syntax; {@link Schema#get} finds its value in a node.
 *
 * @param steps the steps from the node to the value; none for the node itself
 */
public record FieldPath(List<Step> steps) {

    /** The path of the node itself. Its text is empty. */
    public static final FieldPath NODE = new FieldPath(List.of());

    private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]*");
    private static final Pattern PLAIN_VALUE = Pattern.compile("[A-Za-z0-9_.:/@+-]+");

    /** One step from a value to a part of it. */
    public sealed interface Step {}

    /**
     * A field of a message or a member of a Struct, written after a dot. After a map, the rest of the path is one key.
     *
     * @param name the name
     */
    public record Name(String name) implements Step {}

    /**
     * A key of a map, written in brackets. It can also name a field or a member.
     *
     * @param key the key as JSON has it, without quotes
     */
    public record Key(String key) implements Step {}

    /**
     * An element of a list, or the key of a map with numbers as keys.
     *
     * @param position the position, counted from 0
     */
    public record Index(int position) implements Step {}

    /**
     * The one element of a list in which a field has a value.
     *
     * @param field the name of the field, with dots for sub-messages
     * @param value the value as JSON has it, without quotes
     */
    public record Match(String field, String value) implements Step {}

    /** Every element of a list or entry of a map, written {@code [*]}. Only a search takes it. */
    public record Each() implements Step {}

    /** A new element at the end of a list, written {@code [+]}. Only an edit takes it. */
    public record Append() implements Step {}

    /** Copies the steps. */
    public FieldPath {
        steps = List.copyOf(steps);
    }

    /**
     * Parses a path. Quotes in brackets are those of JSON, and can be left out where the text has no {@code ]} or {@code =}.
     *
     * @param text the path; empty for the node itself
     * @return the path
     * @throws InvalidPathException if the text is malformed
     */
    public static FieldPath parse(String text) {
        return new FieldPath(new FieldPathParser(text).steps());
    }

    /**
     * Returns where the path of an assignment such as {@code routes[name=web].cluster=a} ends.
     *
     * @param assignment a path, perhaps followed by {@code =} and any text
     * @return the position of the first {@code =} outside of brackets; the length of the text if it has none
     * @throws InvalidPathException if the path is malformed
     */
    public static int endIn(String assignment) {
        return new FieldPathParser(assignment).end();
    }

    /**
     * Returns the path of a part of this value.
     *
     * @param step the step to the part
     * @return the longer path
     */
    public FieldPath with(Step step) {
        List<Step> longer = new ArrayList<>(steps);
        longer.add(step);
        return new FieldPath(longer);
    }

    /**
     * Returns whether this path begins with all steps of another one, in the same spelling.
     *
     * @param other the other path
     * @return true also for equal paths
     */
    public boolean startsWith(FieldPath other) {
        return steps.size() >= other.steps.size()
                && steps.subList(0, other.steps.size()).equals(other.steps);
    }

    /** Returns the text that {@link #parse} reads. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (Step step : steps) {
            if (step instanceof Name name && PLAIN_NAME.matcher(name.name).matches()) {
                text.append(text.isEmpty() ? "" : ".").append(name.name);
            } else {
                text.append('[').append(inBrackets(step)).append(']');
            }
        }
        return text.toString();
    }

    private static String inBrackets(Step step) {
        if (step instanceof Index index) {
            return Integer.toString(index.position);
        }
        if (step instanceof Match match) {
            return match.field + "=" + (PLAIN_VALUE.matcher(match.value).matches() ? match.value : quoted(match.value));
        }
        if (step instanceof Key key) {
            return quoted(key.key);
        }
        if (step instanceof Name name) {
            return quoted(name.name);
        }
        return step instanceof Append ? "+" : "*";
    }

    private static String quoted(String text) {
        return new JsonPrimitive(text).toString();
    }
}
