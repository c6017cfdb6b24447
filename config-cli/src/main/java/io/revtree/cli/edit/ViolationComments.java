package io.revtree.cli.edit;

import io.revtree.Violation;
import io.revtree.internal.proto.json.TextPosition;
import io.revtree.service.text.Text;
import io.revtree.service.value.SourceLocation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The comments that show violations in an {@link EditedFile}, each above the line of its value. They begin in the first column, where
 * no line of a YAML block can, and are removed before the text is read. So they work in JSON too, and are never part of a value.
 */
final class ViolationComments {

    private static final String MARK = "# VIOLATION: ";
    private static final Pattern COMMENT = Pattern.compile("(?md)^" + MARK + ".*\n?");

    /** Characters that no YAML may have, or that some editors take for the end of a line. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cs}\\u2028\\u2029\\uFFFE\\uFFFF]");

    private final StringBuilder commented = new StringBuilder();
    private final Map<Violation, TextPosition> positions = new HashMap<>();

    /**
     * Puts violations into a text. Those without a location stand on top.
     *
     * @param text the text below the header, without such comments
     * @param locate returns a location whose line counts the header
     */
    ViolationComments(String text, List<Violation> violations, Function<Violation, @Nullable SourceLocation> locate) {
        record Comment(Violation violation, @Nullable SourceLocation location) {
            int line() {
                return location == null ? 0 : location.position().line() - EditHeader.LINES - 1;
            }
        }
        List<Comment> comments = violations.stream()
                .map(violation -> new Comment(violation, locate.apply(violation)))
                .sorted(Comparator.comparingInt(Comment::line))
                .toList();
        String[] lines = text.split("(?<=\n)", -1);
        int next = 0;
        for (int line = 0; line < lines.length; line++) {
            int first = next;
            while (next < comments.size() && comments.get(next).line() <= line) {
                next++;
            }
            for (Comment comment : comments.subList(first, next)) {
                String plain = Text.plain(comment.violation.toString());
                commented
                        .append(MARK)
                        .append(UNPRINTABLE.matcher(plain).replaceAll(" "))
                        .append('\n');
                if (comment.location != null) {
                    TextPosition before = comment.location.position();
                    positions.put(comment.violation, new TextPosition(before.line() + next, before.column()));
                }
            }
            commented.append(lines[line]);
        }
    }

    /** Returns a text without such comments. */
    static String remove(String text) {
        return COMMENT.matcher(text).replaceAll("");
    }

    /** Returns a text with an empty line in the place of each such comment. */
    static String blank(String text) {
        return COMMENT.matcher(text).replaceAll("\n");
    }

    /** Returns the text with the comments. */
    String text() {
        return commented.toString();
    }

    /** Returns where the file with the comments has the value of a violation; null if it does not have the node. */
    @Nullable
    TextPosition positionOf(Violation violation) {
        return positions.get(violation);
    }
}
