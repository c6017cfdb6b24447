package io.revtree.scenarios;

import static java.util.stream.Collectors.toMap;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.revtree.SchemaChange;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the answers of HTTP, and those of gRPC as JSON, into the lines of a {@link Door}. Both have the same names. */
final class Answers {

    private Answers() {}

    /** Returns an answer and those to which {@code next} leads, one after the other. */
    static Stream<JsonObject> pages(JsonObject first, Function<JsonElement, JsonObject> request) {
        return Stream.iterate(
                first, Objects::nonNull, page -> page.has("next") ? request.apply(page.get("next")) : null);
    }

    /** Returns the elements of a list, which may be left out if it is empty. */
    static Stream<JsonObject> list(JsonObject answer, String name) {
        return answer.has(name)
                ? answer.getAsJsonArray(name).asList().stream().map(JsonElement::getAsJsonObject)
                : Stream.empty();
    }

    /** Returns a text, which may be left out if it is empty. */
    static String text(JsonObject answer, String name) {
        return answer.has(name) ? answer.get(name).getAsString() : "";
    }

    /** Returns the codes of the advice in an answer or a fault. */
    static List<String> advice(JsonObject answer) {
        return list(answer, "advice").map(advice -> text(advice, "code")).toList();
    }

    static String target(JsonObject target) {
        return String.join(" ", text(target, "path"), text(target, "state"), text(target, "error"));
    }

    static String commit(JsonObject commit) {
        return text(commit, "author") + ": "
                + text(commit, "message").lines().findFirst().orElse("");
    }

    /** Returns the commits of an object that has nothing else. */
    static Map<String, String> commits(JsonObject byName) {
        return byName.entrySet().stream()
                .collect(toMap(
                        Map.Entry::getKey, entry -> commit(entry.getValue().getAsJsonObject())));
    }

    static String event(JsonObject commit, JsonObject change) {
        return text(commit, "author") + ": " + text(change, "kind") + " " + text(change, "path");
    }

    /**
     * Returns the outcome of a write.
     *
     * @param commit the place of the commit in the answer, if it has one
     */
    static Outcome outcome(JsonObject answer, JsonObject commit) {
        return switch (text(answer, "outcome")) {
            case "committed", "COMMITTED" -> Outcome.committed(text(commit, "id"));
            case "unchanged", "UNCHANGED" -> Outcome.UNCHANGED;
            case "previewed", "PREVIEWED" ->
                new Outcome(Outcome.Kind.PREVIEWED, text(answer, "change_id"), lines(answer));
            default -> throw new AssertionError("the answer has no outcome: " + answer);
        };
    }

    /** Returns the changes, conflicts and violations of an answer or a fault. */
    static List<String> lines(JsonObject answer) {
        return Stream.of(
                        list(answer, "schema_changes").map(Answers::schemaChange),
                        list(answer, "changes").flatMap(Answers::change),
                        list(answer, "conflicts").map(Answers::conflict),
                        list(answer, "violations").map(Answers::violation))
                .flatMap(Function.identity())
                .toList();
    }

    private static String schemaChange(JsonObject change) {
        return new SchemaChange(text(change, "text"), text(change, "weakens").equals("true")).toString();
    }

    static Stream<String> change(JsonObject change) {
        String path = text(change, "path");
        return switch (text(change, "kind")) {
            case "SCHEMA" -> Stream.of(schemaChange(change.getAsJsonObject("schema")));
            case "ADD" -> Stream.of("+ " + path + " " + change.get("after"));
            case "REMOVE" -> Stream.of("- " + path + " " + change.get("before"));
            case "LIST" -> Stream.of("~ " + path + beforeAndAfter(change, path.substring(path.lastIndexOf('/') + 1)));
            default ->
                change.getAsJsonArray("fields").asList().stream()
                        .map(JsonElement::getAsString)
                        .map(field -> "~ " + path + " " + field + beforeAndAfter(change, field));
        };
    }

    private static String beforeAndAfter(JsonObject change, String field) {
        return ": " + value(change.get("before"), field) + " -> " + value(change.get("after"), field);
    }

    private static String conflict(JsonObject conflict) {
        return placeAndSides(conflict)
                + (conflict.has("reverted") ? " (reverting %.12s)".formatted(text(conflict, "reverted")) : "");
    }

    private static String placeAndSides(JsonObject conflict) {
        String field = text(conflict, "field");
        if (!field.isEmpty()) {
            return Stream.of("base", "ours", "theirs")
                    .map(side -> side + " " + conflictValue(conflict, side))
                    .collect(Collectors.joining(", ", "! " + place(conflict) + ": ", ""));
        }
        return "! " + place(conflict) + ": base " + value(conflict.get("base"), field) + ", ours "
                + value(conflict.get("ours"), field) + ", theirs " + value(conflict.get("theirs"), field);
    }

    /** Returns the value of a side as HTTP or gRPC has it. */
    private static String conflictValue(JsonObject conflict, String side) {
        if (conflict.get("values") instanceof JsonObject values) {
            return values.get(side) instanceof JsonObject value
                    ? value.get("value").toString()
                    : "unset";
        }
        return conflict.get(side + "_value") instanceof JsonObject value ? text(value, "json") : "unset";
    }

    static String reference(JsonObject reference) {
        return place(reference) + " " + text(reference, "target");
    }

    static String violation(JsonObject violation) {
        return "! " + place(violation) + (violation.has("value") ? " = " + text(violation, "value") : "") + ": "
                + text(violation, "message") + " (" + text(violation, "rule") + ")";
    }

    private static String place(JsonObject finding) {
        return (text(finding, "path") + " " + text(finding, "field")).strip();
    }

    /** Returns the value of a field such as {@code limits.cpu}; of the empty field, the whole node. */
    private static String value(@Nullable JsonElement node, String field) {
        if (node == null) {
            return "absent";
        }
        JsonElement value = node;
        for (String name : field.isEmpty() ? new String[0] : field.split("\\.", -1)) {
            value = value.getAsJsonObject().get(name);
            if (value == null) {
                return "unset";
            }
        }
        return value.toString();
    }

    /** Returns the path and the field of each value that stayed sealed. */
    static List<String> unrevealed(JsonObject unrevealed) {
        return list(unrevealed, "values")
                .map(value -> text(value, "path") + " " + text(value, "field"))
                .toList();
    }
}
