package io.revtree.service.shape;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The conversion of the names in documents to those of fields and messages. */
public final class InferredNames {
    private static final Pattern IDENTIFIER = Pattern.compile("_*+[A-Za-z]\\w*+");
    private static final Pattern WORD_BOUNDARY =
            Pattern.compile("[^A-Za-z0-9]+|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})");
    private static final Pattern ACCENT = Pattern.compile("\\p{M}");
    private static final Pattern NOT_PLURAL = Pattern.compile(
            ".*(ss|[^pk]us|is|series|alias)|(.*_)?(.?s|dns|tls|qos|eos|aws|mpls|vpls|vpws|https|postgres|tacacs|kubernetes)|.*[^s]");

    private InferredNames() {}

    /** Returns a name as an identifier of lower-case words between underscores. */
    public static String snake(String name) {
        // The tables of the normalizer take long to load, and few names need them.
        String plain = name.chars().allMatch(c -> c < 0x80)
                ? name
                : ACCENT.matcher(Normalizer.normalize(name.replace("ß", "ss"), Normalizer.Form.NFD))
                        .replaceAll("");
        String words = WORD_BOUNDARY
                .splitAsStream(plain)
                .filter(word -> !word.isEmpty())
                .collect(Collectors.joining("_"))
                .toLowerCase(Locale.ROOT);
        return words.isEmpty() ? "field" : Character.isDigit(words.charAt(0)) ? "field_" + words : words;
    }

    public static List<String> words(String snake) {
        return List.of(snake.split("_", -1));
    }

    public static String lastWord(String snake) {
        return snake.substring(snake.lastIndexOf('_') + 1);
    }

    /** Returns the last word that says what a thing is: prefix for a prefix list. */
    public static String noun(String snake) {
        return lastWord(snake.replaceFirst("_(list|config|settings|options)$", ""));
    }

    /** Returns a name in snake case as that of a message. */
    public static String pascal(String snake) {
        return words(snake).stream()
                .filter(word -> !word.isEmpty())
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining());
    }

    public static String singular(String snake) {
        if (NOT_PLURAL.matcher(snake).matches()) {
            return snake;
        }
        return snake.endsWith("ies")
                ? snake.replaceFirst("ies$", "y")
                : snake.replaceFirst("(?<=ss|x|sh|[^a]ch|alias|status)es$|s$", "");
    }

    /** Returns whether protoc and the JSON codec accept a name as that of a field's member. */
    public static boolean canBeJsonName(String name) {
        return !name.isEmpty() && !name.startsWith("[") && name.indexOf('\0') < 0 && !name.equals("@unknown");
    }

    /** Returns a name without the differences that protoc or a table may ignore. */
    public static String folded(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** Returns the field for each name of an object. A name is kept if it is an identifier, and unlike the others. */
    public static Map<String, String> fields(Set<String> names) {
        return fields(names, Set.of(), false);
    }

    /** Returns the fields for further names of a message, beside some folded names. Those of columns begin in lower case. */
    public static Map<String, String> fields(Set<String> names, Set<String> others, boolean areColumns) {
        Map<String, String> fields = new HashMap<>();
        Set<String> taken = new HashSet<>(others);
        for (String name : names) {
            // For a map x, protoc declares a message XEntry beside the fields.
            if (IDENTIFIER.matcher(name).matches()
                    && !name.matches("[A-Z].*Entry")
                    && (!areColumns || !Character.isUpperCase(name.charAt(0)))
                    && taken.add(folded(name))) {
                fields.put(name, name);
            }
        }
        names.forEach(name ->
                fields.computeIfAbsent(name, _ -> numbered(snake(name), "_", field -> taken.add(folded(field)))));
        return fields;
    }

    /** Returns the name if it is free, and otherwise the first free one with a number. */
    public static String numbered(String name, String separator, Predicate<String> isFree) {
        String candidate = name;
        for (int number = 2; !isFree.test(candidate); number++) {
            candidate = name + separator + number;
        }
        return candidate;
    }

    /** Returns the name for a key that files do not have, beside some folded names. */
    public static String fileName(Set<String> taken) {
        return numbered("file_name", "_", name -> !taken.contains(folded(name)));
    }
}
