package io.revtree.internal.proto.json;

import com.google.gson.JsonElement;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Reports a JSON value that does not fit its field. Each caller on the way up adds its part of the place. */
final class UnfitJsonException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static final int SHOWN_MAX = 60;

    /** A value without signs that a second one has run into it, as in {@code vlan=7 password=x}. */
    private static final Pattern ONE_WORD = Pattern.compile("[^\\s=]*+");

    /** The problem without any part of the text. */
    private final String unquoted;

    /** True if the quoted part of the text is known to be meant for the innermost field alone. */
    private final boolean isSingle;

    /** The fields that lead to the value, from the innermost one. */
    private final transient List<FieldDescriptor> fields = new ArrayList<>();

    private boolean lacksField;
    private String place = "";
    private String unquotedPlace = "";

    /** Creates the exception with a message that begins with the value: {@code "yesterday" is not a time}. */
    UnfitJsonException(JsonElement value, String problem) {
        this(value, problem, problem);
    }

    /** Creates the exception for a problem that has more of the value, which {@code unquoted} lacks. */
    UnfitJsonException(JsonElement value, String problem, String unquoted) {
        this(
                shown(value) + " " + problem,
                kind(value) + " " + unquoted,
                value.isJsonPrimitive() && ONE_WORD.matcher(value.getAsString()).matches());
    }

    /** Creates the exception for a problem that quotes no value. */
    UnfitJsonException(String problem) {
        this(problem, problem, true);
    }

    private UnfitJsonException(String problem, String unquoted, boolean isSingle) {
        super(problem);
        this.unquoted = unquoted;
        this.isSingle = isSingle;
    }

    /** Returns the exception for a member whose name may be a value, as in YAML's <code>{password:x}</code>. */
    static UnfitJsonException ofStrayName(String problem, String unquoted) {
        return new UnfitJsonException(problem, unquoted, false);
    }

    /** Returns the words that stand for a value in a message which must not show it. */
    static String kind(JsonElement value) {
        return value.isJsonObject()
                ? "an object"
                : value.isJsonArray() ? "a list" : value.isJsonNull() ? "null" : "the value";
    }

    /** Returns the beginning of a value, for a message. */
    static String shown(JsonElement value) {
        TextOutput output = new TextOutput(false);
        output.value(value);
        String text = output.toString();
        return text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "…";
    }

    /** Notes that the type has no field for a member. */
    UnfitJsonException lackingField() {
        lacksField = true;
        return this;
    }

    boolean lacksField() {
        return lacksField;
    }

    /** Adds the member of an object that has the value. */
    UnfitJsonException in(String member) {
        unquotedPlace = "." + member + unquotedPlace;
        return inStray(member);
    }

    /** Adds a member whose name may be a value. */
    UnfitJsonException inStray(String member) {
        place = "." + member + place;
        return this;
    }

    /** Adds the field that the value is at or below. */
    UnfitJsonException of(FieldDescriptor field) {
        fields.add(field);
        return this;
    }

    /** Adds the position in a list that has the value. */
    UnfitJsonException in(int position) {
        place = "[" + position + "]" + place;
        unquotedPlace = "[" + position + "]" + unquotedPlace;
        return this;
    }

    /** Adds the place of a message that is a part of its text, as in {@code $.edits[0].value}. */
    UnfitJsonException below(String outer) {
        place = outer.substring(1) + place;
        unquotedPlace = outer.substring(1) + unquotedPlace;
        return this;
    }

    /** Returns the path from the whole JSON to the value, as in {@code $.devices[3].vlan}. */
    String place() {
        return "$" + place;
    }

    /** Returns the path without the names that may be values. */
    String unquotedPlace() {
        return "$" + unquotedPlace;
    }

    /** Returns the problem without any part of the text. */
    String unquoted() {
        return unquoted;
    }

    /**
     * Returns whether the message or the place can have a secret. Only a single value for a field that is not secret, and has no fields
     * below it, is known to be none.
     *
     * @param secrets the full names of the marked fields
     */
    boolean mayQuote(Set<String> secrets) {
        return !secrets.isEmpty()
                && (!isSingle
                        || fields.isEmpty()
                        || hasFields(fields.get(0))
                        || fields.stream().anyMatch(field -> secrets.contains(field.getFullName())));
    }

    private static boolean hasFields(FieldDescriptor field) {
        if (field.isMapField()) {
            return hasFields(field.getMessageType().findFieldByName("value"));
        }
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && (JsonTypes.isObject(field.getMessageType()) || JsonTypes.isAny(field.getMessageType()));
    }
}
