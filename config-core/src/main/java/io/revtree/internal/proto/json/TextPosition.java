package io.revtree.internal.proto.json;

/**
 * A position in a text as editors show it. Lines end with a line feed, a carriage return, or both.
 *
 * @param textName the name of the text in errors, such as {@code the body}; empty if they do not name it
 * @param line the line, counted from 1
 * @param column the character in the line, counted from 1; 0 if it is not known
 */
public record TextPosition(String textName, int line, int column) {

    /** Creates a position in a text without a name. */
    public TextPosition(int line, int column) {
        this("", line, column);
    }

    /**
     * Returns the position of a character.
     *
     * @param text the whole text, or its part before the character
     * @param at the index of the character
     * @return the position
     */
    public static TextPosition of(CharSequence text, int at) {
        int line = 1;
        int lineStart = 0;
        int end = Math.min(at, text.length());
        for (int i = 0; i < end; i++) {
            char c = text.charAt(i);
            boolean isEnd = c == '\n' || (c == '\r' && (i + 1 >= text.length() || text.charAt(i + 1) != '\n'));
            if (isEnd) {
                line++;
                lineStart = i + 1;
            }
        }
        return new TextPosition(line, Character.codePointCount(text, lineStart, end) + 1);
    }

    /** Returns the position as error messages name it: {@code line 3, column 12}. */
    @Override
    public String toString() {
        return (textName.isEmpty() ? "" : textName + ", ") + "line " + line + (column == 0 ? "" : ", column " + column);
    }
}
