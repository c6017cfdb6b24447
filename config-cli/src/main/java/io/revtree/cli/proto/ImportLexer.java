package io.revtree.cli.proto;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Lexer that finds the import statements of a .proto file. It skips comments and strings, and parses nothing else. */
final class ImportLexer {

    private static final Set<String> MODIFIERS = Set.of("public", "weak", "option");

    private ImportLexer() {}

    /**
     * Finds the imports of a file.
     *
     * @param text the file in UTF-8, with a char for each byte
     */
    static List<ProtoImport> imports(String text) {
        List<ProtoImport> imports = new ArrayList<>();
        boolean isStatement = true; // whether a statement begins here
        boolean isImport = false;
        int line = 1;
        int at = 0;
        while (at < text.length()) {
            char c = text.charAt(at);
            int end = at + 1;
            if (text.startsWith("//", at)) {
                end = endOf(text, "\n", at);
            } else if (text.startsWith("/*", at)) {
                end = endOf(text, "*/", at + 2);
            } else if (c == '"' || c == '\'') {
                end = endOfString(text, at);
                if (isImport && end > at + 1) {
                    String name = new String(
                            text.substring(at + 1, end - 1).getBytes(StandardCharsets.ISO_8859_1),
                            StandardCharsets.UTF_8);
                    imports.add(new ProtoImport(name, line, at + 1, end - 1));
                }
                isStatement = false;
                isImport = false;
            } else if (Character.isLetter(c)) {
                while (end < text.length()
                        && (Character.isLetterOrDigit(text.charAt(end)) || text.charAt(end) == '_')) {
                    end++;
                }
                String word = text.substring(at, end);
                isImport = (isStatement && word.equals("import")) || (isImport && MODIFIERS.contains(word));
                isStatement = false;
            } else if (c > ' ') {
                isStatement = c == ';' || c == '}';
                isImport = false;
            }
            line += (int)
                    text.substring(at, end).chars().filter(each -> each == '\n').count();
            at = end;
        }
        return imports;
    }

    private static int endOf(String text, String mark, int from) {
        int found = text.indexOf(mark, from);
        return found < 0 ? text.length() : found + mark.length();
    }

    /** Returns where a string ends, its closing quote included; the next char if the string is not closed. */
    private static int endOfString(String text, int from) {
        for (int at = from + 1; at < text.length() && text.charAt(at) != '\n'; at++) {
            if (text.charAt(at) == '\\') {
                at++;
            } else if (text.charAt(at) == text.charAt(from)) {
                return at + 1;
            }
        }
        return from + 1;
    }
}
