package io.revtree.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A part of the Javadoc of a record, read from its source, for {@link OpenApiGenerator}.
 *
 * @param text the comment on one line; empty if there is none
 */
record Javadoc(Class<?> record, String text) {

    /** A comment with the annotations and modifiers after it. Only the arguments of an annotation may have braces. */
    private static final String COMMENT = "(?s)/\\*\\*((?:[^*]++|\\*(?!/))*+)\\*/(?:\\s*@\\w+\\([^)]*\\))*[^{;/(]*?\\b";

    private static final Pattern CONSTANT = Pattern.compile("\\{@value (\\w*)#(\\w+)}");

    /** Returns the description of a record, without its tags. */
    static Javadoc of(Class<?> record) {
        return new Javadoc(record, untilTag(comment(record)));
    }

    /** Returns the {@code @param} of a component, or the description of another method. */
    static Javadoc of(Method accessor) {
        Class<?> record = accessor.getDeclaringClass();
        String source = source(record);
        String body = source.substring(source.indexOf("record " + record.getSimpleName() + "("));
        boolean isComponent = Stream.of(record.getRecordComponents())
                .anyMatch(each -> each.getAccessor().equals(accessor));
        String text = isComponent
                ? find(comment(record), "@param " + accessor.getName() + " (.*)")
                        .orElse("")
                : commentBefore(body, accessor.getName()).replaceFirst("^Returns ", "");
        return new Javadoc(record, untilTag(text));
    }

    /** Returns the text as sentences for a reader of JSON, in which null is an absent member. */
    String markdown() {
        String plain = CONSTANT.matcher(text)
                .replaceAll(value -> String.valueOf(constant(value.group(1), value.group(2))))
                .replaceAll("\\{@code ([^}]*)}", "`$1`")
                .replaceAll("\\{@link\\w* [^ }]+ ([^}]*)}", "$1")
                .replaceAll("\\{@link #?([^}]*)}", "`$1`")
                .replaceAll("\\bnull\\b", "absent")
                .replaceAll("\\bNull\\b", "Absent")
                .replaceAll("<p>| Immutable\\.", "");
        return plain.isEmpty()
                ? ""
                : Character.toUpperCase(plain.charAt(0)) + plain.substring(1) + (plain.endsWith(".") ? "" : ".");
    }

    /** Returns the code after the words "such as". */
    Optional<String> example() {
        return find(text, "such as \\{@code ([^}]*)}");
    }

    /** Returns the value of the constant {@code …_MAX} that the text cites. */
    Optional<Integer> limit() {
        return CONSTANT.matcher(text)
                .results()
                .filter(value -> value.group(2).endsWith("_MAX"))
                .map(value -> (Integer) constant(value.group(1), value.group(2)))
                .findFirst();
    }

    private Object constant(String owner, String name) {
        String imported =
                find(source(record), "import (\\S+\\." + owner + ");").orElse(record.getPackageName() + "." + owner);
        try {
            Field field = (owner.isEmpty() ? record : Class.forName(imported)).getDeclaredField(name);
            field.setAccessible(true);
            return field.get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the Javadoc of " + record + " cites an unknown constant", e);
        }
    }

    private static String comment(Class<?> record) {
        return commentBefore(source(record), "record " + record.getSimpleName());
    }

    private static String commentBefore(String source, String declaration) {
        return find(source, COMMENT + declaration + "\\(")
                .orElse("")
                .replaceAll("(\\s*\\n\\s*\\*?)+\\s*", " ")
                .strip();
    }

    private static String untilTag(String text) {
        return text.replaceFirst("(^| )@[a-z]+ .*", "");
    }

    private static Optional<String> find(String text, String regex) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .findFirst();
    }

    private static String source(Class<?> type) {
        String name = type.getNestHost().getName();
        String module = name.startsWith("io.revtree.service.") ? "config-service" : "config-core";
        try {
            return Files.readString(Path.of("..", module, "src/main/java", name.replace('.', '/') + ".java"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
