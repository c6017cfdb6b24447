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
import io.revtree.Conflict;
import io.revtree.ConflictValue;
import io.revtree.ConflictValues;
import io.revtree.FieldPath;
import io.revtree.LeafOrigin;
import io.revtree.Reference;
import io.revtree.RevisionId;
import io.revtree.SchemaChange;
import io.revtree.TransactionId;
import io.revtree.Violation;
import io.revtree.folder.FolderReport;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.json.TreeJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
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

    static Commit commit(JsonElement element) {
        JsonObject commit = element.getAsJsonObject();
        return new Commit(
                CommitId.parse(text(commit, "id")),
                RevisionId.parse(text(commit, "revision")),
                texts(commit, "parents").stream().map(CommitId::parse).toList(),
                text(commit, "author"),
                text(commit, "message"),
                Instant.parse(text(commit, "time")),
                number(commit, "sequence"),
                TransactionId.parse(text(commit, "transaction")));
    }

    /** Reads an object of commits by names. */
    static SortedMap<String, Commit> commits(JsonElement element) {
        SortedMap<String, Commit> commits = new TreeMap<>();
        element.getAsJsonObject().asMap().forEach((name, commit) -> commits.put(name, commit(commit)));
        return commits;
    }

    static List<LeafOrigin> origins(JsonObject blame) {
        Map<String, Commit> commits = commits(member(blame, "commits"));
        return list(
                blame,
                "leaves",
                leaf -> new LeafOrigin(
                        FieldPath.parse(text(leaf, "field")),
                        text(leaf, "pointer"),
                        Objects.requireNonNull(commits.get(text(leaf, "commit")))));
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
        return new FirstChanges(
                list(answer, "changes", this::change), (int) number(answer, "change_count"), schemaChanges(answer));
    }

    static List<SchemaChange> schemaChanges(JsonObject answer) {
        return list(
                answer,
                "schema_changes",
                change -> new SchemaChange(
                        text(change, "text"), member(change, "weakens").getAsBoolean()));
    }

    List<Conflict> conflicts(JsonObject answer) {
        List<Conflict> conflicts = new ArrayList<>();
        for (JsonObject conflict : list(answer, "conflicts", each -> each)) {
            String path = text(conflict, "path");
            String field = Objects.requireNonNullElse(textOrNull(conflict, "field"), "");
            ConflictValues values = field.isEmpty() || !conflict.has("values")
                    ? ConflictValues.NONE
                    : conflictValues(member(conflict, "values").getAsJsonObject());
            // The server does not repeat a node for all of its conflicts.
            Conflict last = field.isEmpty() || conflict.has("ours") || conflicts.isEmpty()
                    ? null
                    : conflicts.get(conflicts.size() - 1);
            conflicts.add(
                    last != null
                            ? new Conflict(path, field, last.base(), last.ours(), last.theirs(), values)
                            : new Conflict(
                                    path,
                                    field,
                                    nodeOrNull(conflict, "base"),
                                    nodeOrNull(conflict, "ours"),
                                    nodeOrNull(conflict, "theirs"),
                                    values));
        }
        return conflicts;
    }

    private static ConflictValues conflictValues(JsonObject values) {
        return ConflictValues.of(
                conflictValue(values, "base"), conflictValue(values, "ours"), conflictValue(values, "theirs"));
    }

    private static @Nullable ConflictValue conflictValue(JsonObject values, String side) {
        if (!values.has(side)) {
            return null;
        }
        JsonObject value = member(values, side).getAsJsonObject();
        return new ConflictValue(
                text(value, "field"),
                text(value, "pointer"),
                value.has("count") ? (int) number(value, "count") : 0,
                member(value, "value").toString());
    }

    static List<Violation> violations(JsonObject answer) {
        return list(answer, "violations", Answers::violation);
    }

    static Violation violation(JsonObject violation) {
        return new Violation(
                text(violation, "path"),
                text(violation, "field"),
                text(violation, "rule"),
                text(violation, "message"),
                textOrNull(violation, "value"));
    }

    static Reference reference(JsonObject reference) {
        return new Reference(text(reference, "path"), text(reference, "field"), text(reference, "target"));
    }

    /** Reads the changes that an answer shows, and all that would prevent their commit. */
    ConfigPreview preview(JsonObject answer) {
        String id = textOrNull(answer, "change_id");
        return new ConfigPreview(
                changes(answer).shown(),
                conflicts(answer),
                violations(answer),
                answer.has("violation_count") ? number(answer, "violation_count") : 0,
                id == null ? null : ChangeId.parse(id),
                schemaChanges(answer),
                moves(answer));
    }

    private static Map<String, String> moves(JsonObject answer) {
        return answer.get("moves") instanceof JsonObject moves
                ? moves.keySet().stream().collect(Collectors.toMap(from -> from, from -> text(moves, from)))
                : Map.of();
    }

    /** Reads the findings about a folder. */
    FolderReport report(JsonObject answer) {
        return new FolderReport(
                FolderReport.Base.valueOf(text(answer, "base").toUpperCase(Locale.ROOT)),
                commitIdOrNull(answer, "base_commit"),
                list(answer, "drift", this::change),
                texts(answer, "removals"),
                texts(answer, "empty_patterns"),
                commitIdOrNull(answer, "already_applied"),
                answer.get("edited").getAsBoolean(),
                answer.has("handed_over") ? texts(answer, "handed_over") : List.of());
    }

    static @Nullable CommitId commitIdOrNull(JsonObject object, String name) {
        return object.has(name) ? CommitId.parse(text(object, name)) : null;
    }

    /** Reads the outcome of a write, with at most so many of its changes. */
    Outcome outcome(JsonObject answer, int changesMax) {
        Outcome.Kind kind = Outcome.Kind.valueOf(text(answer, "outcome").toUpperCase(Locale.ROOT));
        boolean isCommitted = kind == Outcome.Kind.COMMITTED;
        ConfigPreview all = preview(answer);
        FirstChanges changes = isCommitted && changesMax == 0
                ? FirstChanges.NONE
                : new FirstChanges(
                                all.changes(), (int) number(answer, "change_count"), all.schemaChanges(), all.moves())
                        .page(0, changesMax);
        return new Outcome(
                kind,
                isCommitted ? commit(answer) : null,
                changes,
                all.conflicts(),
                all.violations(),
                all.violationCount(),
                all.changeId(),
                answer.has("undone") ? commit(member(answer, "undone")) : null,
                nodeOrNull(answer, "result"),
                answer.has("deadline")
                        ? RemoteConfirmations.read(member(answer, "deadline").getAsJsonObject())
                        : null,
                answer.has("proposal")
                        ? RemoteProposals.read(member(answer, "proposal").getAsJsonObject())
                        : null,
                answer.has("relies_on") ? list(answer, "relies_on", RemoteConfirmations::read) : List.of());
    }
}
