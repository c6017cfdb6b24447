package io.revtree.json;

import com.google.gson.JsonElement;

/** Reports a JSON value that does not fit its field. Each caller on the way up adds its part of the place. */
final class UnfitJsonException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static final int SHOWN_MAX = 60;

    private String place = "";

    /** Creates the exception with a message that begins with the value: {@code "yesterday" is not a time}. */
    UnfitJsonException(JsonElement value, String problem) {
        this(shown(value) + " " + problem);
    }

    UnfitJsonException(String problem) {
        super(problem);
    }

    /** Returns the beginning of a value, for a message. */
    static String shown(JsonElement value) {
        TextOutput output = new TextOutput(false);
        output.value(value);
        String text = output.toString();
        return text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "…";
    }

    /** Adds the member of an object that has the value. */
    UnfitJsonException in(String member) {
        place = "." + member + place;
        return this;
    }

    /** Adds the position in a list that has the value. */
    UnfitJsonException in(int position) {
        place = "[" + position + "]" + place;
        return this;
    }

    /** Adds the place of a message that is a part of its text, as in {@code $.edits[0].value}. */
    UnfitJsonException below(String message) {
        place = message.substring(1) + place;
        return this;
    }

    /** Returns the path from the whole JSON to the value, as in {@code $.devices[3].vlan}. */
    String place() {
        return "$" + place;
    }
}
