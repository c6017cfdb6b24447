package io.revtree;

/**
 * Verb and path of an edit, such as {@code update /devices/olt-01}.
 * The default message of a commit is made of it.
 *
 * @param verb the operation, such as {@code update}
 * @param path the edited path
 */
record EditDescription(String verb, ConfigPath path) {

    private static final int CHARS_MAX = 200;

    /** Returns the description as a text of at most 200 characters, such as {@code update /devices/olt-01}. */
    String message() {
        String text = verb + " " + path;
        if (text.length() <= CHARS_MAX) {
            return text;
        }
        boolean splitsPair = Character.isHighSurrogate(text.charAt(CHARS_MAX - 1));
        return text.substring(0, splitsPair ? CHARS_MAX - 1 : CHARS_MAX);
    }
}
