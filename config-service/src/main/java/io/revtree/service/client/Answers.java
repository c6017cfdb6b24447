package io.revtree.service.client;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import io.revtree.ChangeId;
import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.ConfigPreview;
import io.revtree.ConfigSnapshot.LeafOrigin;
import io.revtree.Conflict;
import io.revtree.FieldPath;
import io.revtree.Violation;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.bind.Adapter;
import io.revtree.service.bind.Member;
import io.revtree.service.bind.NextPage;
import io.revtree.service.bind.RecordType;
import io.revtree.service.json.OriginJson;
import io.revtree.service.json.TreeJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reader of the JSON that {@link TreeJson} writes. It passes over members that it does not know, and throws Gson's
 * exceptions for any other difference. Thread-safe.
 *
 * @param schemas reads the nodes
 */
record Answers(ReceivedSchemas schemas) {

    /** Parses an answer or an event, and takes up the schemas in it. */
    JsonObject parse(String text) {
        return object(JsonParser.parseString(text));
    }

    /** Takes up the schemas in a parsed object, and returns it. */
    JsonObject object(JsonElement element) {
        schemas.learn(element);
        return element.getAsJsonObject();
    }

    static JsonElement member(JsonObject object, String name) {
        JsonElement member = object.get(name);
        if (member == null) {
            throw new JsonParseException("the member " + name + " is missing");
        }
        return member;
    }

    static String text(JsonObject object, String name) {
        return member(object, name).getAsString();
    }

    static @Nullable String textOrNull(JsonObject object, String name) {
        return object.has(name) ? text(object, name) : null;
    }

    static long number(JsonObject object, String name) {
        return member(object, name).getAsLong();
    }

    static List<String> texts(JsonObject object, String name) {
        return member(object, name).getAsJsonArray().asList().stream()
                .map(JsonElement::getAsString)
                .toList();
    }

    /** Reads each object in a list; none if the list is absent. */
    static <T> List<T> list(JsonObject object, String name, Function<JsonObject, T> read) {
        return !object.has(name)
                ? List.of()
                : member(object, name).getAsJsonArray().asList().stream()
                        .map(item -> read.apply(item.getAsJsonObject()))
                        .toList();
    }

    /** Reads a record from the members of an object. */
    <R> R read(Class<R> type, JsonElement object) {
        return RecordType.create(type, member -> component(member, object.getAsJsonObject()));
    }

    /** Reads each record in a list; none if the list is absent. */
    <R> List<R> readAll(Class<R> type, JsonObject object, String name) {
        return list(object, name, item -> read(type, item));
    }

    private @Nullable Object component(Member member, JsonObject object) {
        Class<?> type = member.raw();
        if (member.has(Adapter.INLINE)) {
            boolean hasBegun = object.has(RecordType.of(type).members().get(0).name());
            return hasBegun || !member.isNullable() ? read(type, object) : null;
        }
        JsonElement value = object.get(member.name());
        if (value == null || type == NextPage.class) {
            return absent(member);
        } else if (type == List.class) {
            return member.itemType() == Conflict.class
                    ? conflicts(object)
                    : value.getAsJsonArray().asList().stream()
                            .map(item -> value(member, member.itemType(), item))
                            .toList();
        } else if (type == Map.class) {
            Map<String, Object> map = new LinkedHashMap<>();
            value.getAsJsonObject()
                    .asMap()
                    .forEach((key, item) -> map.put(key, value(member, member.itemType(), item)));
            return map;
        }
        return value(member, type, value);
    }

    private static @Nullable Object absent(Member member) {
        Class<?> type = member.raw();
        if (type == List.class || type == Map.class) {
            return type == List.class ? List.of() : Map.of();
        } else if (!member.mayBeAbsent()) {
            throw new JsonParseException("the member " + member.name() + " is missing");
        } else if (type == boolean.class) {
            return false;
        }
        return type.isPrimitive() ? 0 : null;
    }

    private Object value(Member member, Class<?> type, JsonElement value) {
        if (type == boolean.class || type == Boolean.class) {
            return value.getAsBoolean();
        } else if (type == int.class) {
            return value.getAsInt();
        } else if (type == long.class || type == Long.class) {
            return value.getAsLong();
        } else if (type == Message.class) {
            return node(value);
        } else if (type == ConfigChange.class) {
            return change(value.getAsJsonObject());
        } else if (member.has(Adapter.SECONDS)) {
            return Duration.ofMillis(Math.round(value.getAsDouble() * 1_000));
        }
        return RecordType.hasMembers(type) ? read(type, value) : member.parse(type, value.getAsString());
    }

    Commit commit(JsonElement commit) {
        return read(Commit.class, commit);
    }

    /** Reads an object of commits by names. */
    SortedMap<String, Commit> commits(JsonElement element) {
        SortedMap<String, Commit> commits = new TreeMap<>();
        element.getAsJsonObject().asMap().forEach((name, commit) -> commits.put(name, commit(commit)));
        return commits;
    }

    static List<LeafOrigin> origins(JsonObject blame, Map<String, Commit> commits) {
        return list(
                blame,
                "leaves",
                leaf -> new LeafOrigin(
                        FieldPath.parse(text(leaf, "field")),
                        text(leaf, "pointer"),
                        Objects.requireNonNull(commits.get(text(leaf, "commit"))),
                        leaf.has(OriginJson.INEXACT),
                        textOrNull(leaf, "layer")));
    }

    Message node(JsonElement value) {
        return schemas.node(value.getAsJsonObject());
    }

    private @Nullable Message nodeOrNull(JsonObject object, String name) {
        return object.has(name) ? node(member(object, name)) : null;
    }

    ConfigChange change(JsonObject change) {
        return new ConfigChange(
                text(change, "path"),
                ChangeKind.valueOf(text(change, "kind")),
                nodeOrNull(change, "before"),
                nodeOrNull(change, "after"),
                texts(change, "fields"));
    }

    FirstChanges changes(JsonObject answer) {
        return read(FirstChanges.class, answer);
    }

    List<Conflict> conflicts(JsonObject answer) {
        List<Conflict> conflicts = new ArrayList<>();
        Map<Optional<CommitId>, Conflict> lastByCommit = new HashMap<>();
        for (JsonObject conflict : list(answer, "conflicts", each -> each)) {
            String path = text(conflict, "path");
            String field = Objects.requireNonNullElse(textOrNull(conflict, "field"), "");
            Conflict.Values values = field.isEmpty() || !conflict.has("values")
                    ? Conflict.Values.NONE
                    : conflictValues(member(conflict, "values").getAsJsonObject());
            String id = textOrNull(conflict, "reverted");
            CommitId reverted = id == null ? null : CommitId.parse(id);
            // The server does not repeat a node for all of its conflicts.
            Conflict last =
                    field.isEmpty() || conflict.has("ours") ? null : lastByCommit.get(Optional.ofNullable(reverted));
            conflicts.add(
                    last != null
                            ? new Conflict(path, field, last.base(), last.ours(), last.theirs(), values, reverted)
                            : new Conflict(
                                    path,
                                    field,
                                    nodeOrNull(conflict, "base"),
                                    nodeOrNull(conflict, "ours"),
                                    nodeOrNull(conflict, "theirs"),
                                    values,
                                    reverted));
            lastByCommit.put(Optional.ofNullable(reverted), conflicts.get(conflicts.size() - 1));
        }
        return conflicts;
    }

    private static Conflict.Values conflictValues(JsonObject values) {
        return Conflict.Values.of(
                conflictValue(values, "base"), conflictValue(values, "ours"), conflictValue(values, "theirs"));
    }

    private static Conflict.@Nullable Value conflictValue(JsonObject values, String side) {
        if (!values.has(side)) {
            return null;
        }
        JsonObject value = member(values, side).getAsJsonObject();
        return new Conflict.Value(
                text(value, "field"),
                text(value, "pointer"),
                value.has("count") ? (int) number(value, "count") : 0,
                member(value, "value").toString());
    }

    List<Violation> violations(JsonObject answer) {
        return readAll(Violation.class, answer, "violations");
    }

    /** Reads the changes that an answer shows, and all that would prevent their commit. */
    ConfigPreview preview(JsonObject answer) {
        String id = textOrNull(answer, "change_id");
        FirstChanges changes = changes(answer);
        return new ConfigPreview(
                changes.shown(),
                conflicts(answer),
                violations(answer),
                answer.has("violation_count") ? number(answer, "violation_count") : 0,
                id == null ? null : ChangeId.parse(id),
                changes.schema(),
                changes.moves());
    }

    /** Returns the number of changes to ask for. The refusal of an unexpected change has all that the commit would change. */
    static int changesToAsk(@Nullable ChangeId expect, int changesMax) {
        return expect == null ? changesMax : Integer.MAX_VALUE;
    }

    /** Returns an outcome with at most so many of its changes. */
    static Outcome shortened(Outcome outcome, int changesMax) {
        return outcome.showing(
                outcome.isCommitted() && changesMax == 0
                        ? FirstChanges.NONE
                        : outcome.changes().page(0, changesMax));
    }
}
