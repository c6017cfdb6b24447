package io.revtree.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.Message;
import io.revtree.ConfigChange;
import io.revtree.Conflict;
import io.revtree.Maintenance.DeletedBranch;
import io.revtree.Reference;
import io.revtree.Region;
import io.revtree.folder.FolderReport;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.Review;
import io.revtree.service.SchemaReport;
import io.revtree.service.access.Allowed;
import io.revtree.service.access.Identity;
import io.revtree.service.bind.Adapter;
import io.revtree.service.bind.Member;
import io.revtree.service.bind.NextPage;
import io.revtree.service.bind.RecordType;
import io.revtree.service.operation.DeadlineOperations.ListedDeadline;
import io.revtree.service.operation.FolderAnswer;
import io.revtree.service.operation.Operation;
import io.revtree.service.operation.OperationType;
import io.revtree.service.operation.ProposalOperations.SummarizedReview;
import io.revtree.service.operation.ReconcilerOperations.ListedArrival;
import io.revtree.service.operation.ReconcilerOperations.ListedReconciler;
import io.revtree.status.DeadlineStatus;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.TargetStatus;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Generator of the operations and schemas of {@code openapi.json} that have {@code x-generated}. They follow from the table of
 * operations, its records and their {@link Javadoc}; the rest of the document is written by hand, and stays.
 */
final class OpenApiGenerator {

    private static final String GENERATED = "x-generated";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The records that hand-written routes refer to, apart from those that the table has too. */
    private static final List<Class<?>> OUTSIDE_TABLE =
            List.of(FirstChanges.class, FolderAnswer.class, SchemaReport.class, Reference.class, DeletedBranch.class);

    /** The types whose schemas are written by hand. */
    private static final Map<Class<?>, String> HAND_WRITTEN = Map.of(
            ConfigChange.class, "Change",
            Conflict.class, "Conflict",
            Duration.class, "Duration",
            Message.class, "Node",
            NextPage.class, "Next",
            Region.Extent.class, "Extent");

    /** The schemas that are not named after their records, since generated clients have the released names. */
    private static final Map<Class<?>, String> NAMES = Map.of(
            Allowed.class, "Rights",
            DeadlineStatus.class, "Deadline",
            FirstChanges.class, "Changes",
            FolderAnswer.class, "FolderReport",
            ListedArrival.class, "Arrival",
            ReconcilerStatus.class, "Reconciler",
            Reference.class, "PlainReference",
            TargetStatus.class, "Target");

    /** The records whose further members were released as optional ones in the schema of the record that they extend. */
    private static final Map<Class<?>, Class<?>> EXTENSIONS = Map.of(
            ListedDeadline.class, DeadlineStatus.class,
            ListedReconciler.class, ReconcilerStatus.class,
            SummarizedReview.class, Review.class);

    /** The enums that were released as complete. Clients must expect further constants of all others. */
    private static final Set<Class<?>> COMPLETE =
            Set.of(FolderReport.Base.class, Outcome.Kind.class, TargetStatus.State.class);

    /** The objects and arrays with one line for each entry, by the names that lead to them. */
    private static final Pattern MULTILINE =
            Pattern.compile("( info| components( \\S+)?| paths( \\S+){0,2})?|.* (parameters|responses|properties)");

    private final JsonNode document;
    private final Map<String, ObjectNode> schemas = new TreeMap<>();
    private final Map<String, Class<?>> records = new HashMap<>();

    private OpenApiGenerator(JsonNode document) {
        this.document = document;
    }

    /** Returns a document with its generated parts made anew. */
    static String regenerate(String text) throws IOException {
        JsonNode document = JSON.readTree(text);
        new OpenApiGenerator(document).replaceGenerated();
        return print(document, "", "") + "\n";
    }

    private void replaceGenerated() {
        ObjectNode paths = document.withObject("/paths");
        JsonNode before = paths.deepCopy();
        paths.forEach(path -> ((ObjectNode) path).removeIf(operation -> operation.has(GENERATED)));
        document.withObject("/components/schemas").removeIf(schema -> schema.has(GENERATED));
        for (OperationType type : OperationType.all()) {
            String path = type.served().path();
            String method = type.served().method().toLowerCase(Locale.ROOT);
            paths.withObjectProperty(path)
                    .set(method, operation(type, before.path(path).path(method)));
        }
        paths.removeIf(JsonNode::isEmpty);
        OUTSIDE_TABLE.forEach(this::named);
        document.withObject("/components/schemas").setAll(schemas);
    }

    /** Describes an operation. It keeps the id and the tag that it had before, which name a method in generated clients. */
    private ObjectNode operation(OperationType type, JsonNode before) {
        String name = type.request().getSimpleName();
        String group = type.request()
                .getNestHost()
                .getSimpleName()
                .replace("Tree", "Node")
                .replace("Operations", "s");
        ObjectNode operation = JSON.createObjectNode().put(GENERATED, true);
        operation.put(
                "operationId",
                before.path("operationId").asText(Character.toLowerCase(name.charAt(0)) + name.substring(1)));
        operation.putArray("tags").add(before.at("/tags/0").asText(group.toLowerCase(Locale.ROOT)));
        String role = type.served().role() == Identity.Ceiling.ADMIN ? " Needs the role admin." : "";
        String[] prose = (Javadoc.of(type.request()).markdown() + role).split("\\.( |$)", 2);
        describe(operation.put("summary", prose[0]), prose.length > 1 ? prose[1] : "");
        for (Member member : RecordType.of(type.request()).members()) {
            if (member.has(Adapter.IN_BODY)) {
                operation.set("requestBody", body(member));
            } else {
                operation.withArrayProperty("parameters").add(parameter(type, member));
            }
        }
        operation.set("responses", responses(type));
        return operation;
    }

    private static ObjectNode body(Member member) {
        ObjectNode schema = typed("object");
        schema.putArray("required").add(member.name());
        schema.putObject("properties")
                .set(
                        member.name(),
                        describe(typed("string"), Javadoc.of(member.accessor()).markdown()));
        ObjectNode body = JSON.createObjectNode().put("required", true);
        ObjectNode content = body.putObject("content").putObject("application/json");
        content.set("schema", schema);
        content.putObject("example")
                .put(member.name(), Javadoc.of(member.accessor()).example().orElseThrow());
        return body;
    }

    private ObjectNode responses(OperationType type) {
        ObjectNode responses = JSON.createObjectNode();
        if (type.answer() == Operation.NoContent.class) {
            responses.putObject("204").put("description", "It is done.");
        } else {
            ObjectNode success = responses.putObject(overrides(type, "created") ? "201" : "200");
            success.put("description", Javadoc.of(type.answer()).markdown());
            if (overrides(type, "created")) {
                success.withObject("/headers/Location").set("schema", typed("string"));
            }
            if (overrides(type, "shown")) {
                success.withObject("/headers").set("Revtree-Commit", reference("headers/Revtree-Commit"));
            }
            success.putObject("content").putObject("application/json").set("schema", named(type.answer()));
        }
        return responses.set("default", reference("responses/Problem"));
    }

    private static boolean overrides(OperationType type, String method) {
        return Stream.of(type.request().getDeclaredMethods())
                .anyMatch(each -> each.getName().equals(method));
    }

    private ObjectNode parameter(OperationType type, Member member) {
        ObjectNode parameter = JSON.createObjectNode().put("name", member.name());
        parameter.put("in", member.name().equals(type.pathParameter()) ? "path" : "query");
        if (member.has(Adapter.REQUIRED)) {
            parameter.put("required", true);
        }
        Javadoc javadoc = Javadoc.of(member.accessor());
        if (javadoc.text().isEmpty() || member.has(Adapter.PAGE_LIMIT) || member.has(Adapter.CHANGE_LIMIT)) {
            return shared(parameter, member);
        }
        ObjectNode schema = schema(member, member.type());
        if (member.raw() == boolean.class) {
            schema.put("default", false);
        } else if (member.raw().isPrimitive()) {
            schema.put("minimum", 0);
        } else if (member.otherwise() != null) {
            schema.put("default", member.otherwise());
        }
        if (!member.raw().isPrimitive()) {
            javadoc.limit().ifPresent(max -> schema.put(schema.has("items") ? "maxItems" : "maxLength", max));
        }
        describe(parameter, javadoc.markdown()).set("schema", schema);
        javadoc.example().ifPresent(example -> parameter.put("example", example));
        return parameter;
    }

    /** Returns a reference to the like parameter among the document's components. */
    private ObjectNode shared(ObjectNode parameter, Member member) {
        for (Map.Entry<String, JsonNode> each :
                document.at("/components/parameters").properties()) {
            if (Stream.of("name", "in", "required")
                    .allMatch(key -> each.getValue().path(key).equals(parameter.path(key)))) {
                return reference("parameters/" + each.getKey());
            }
        }
        throw new IllegalStateException(member.accessor() + " has no description; add its @param");
    }

    private ObjectNode schema(Member member, Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return generic.getRawType() == List.class
                    ? typed("array").set("items", schema(member, arguments[0]))
                    : typed("object").set("additionalProperties", schema(member, arguments[1]));
        }
        Class<?> raw = (Class<?>) type;
        if (member.has(Adapter.SECONDS)) {
            return typed("number");
        } else if (HAND_WRITTEN.containsKey(raw)) {
            return reference("schemas/" + HAND_WRITTEN.get(raw));
        } else if (RecordType.hasMembers(raw)) {
            return named(raw);
        } else if (raw.isEnum()) {
            ObjectNode schema = typed("string");
            ArrayNode constants = schema.putArray(COMPLETE.contains(raw) ? "enum" : "x-extensible-enum");
            Stream.of(raw.getEnumConstants()).map(member::text).forEach(constants::add);
            return schema;
        }
        return switch (raw.getSimpleName()) {
            case "boolean", "Boolean" -> typed("boolean");
            case "int", "Integer" -> typed("integer");
            case "long", "Long" -> typed("integer").put("format", "int64");
            case "Instant" -> typed("string").put("format", "date-time");
            default -> typed("string");
        };
    }

    /** Returns a reference to the schema of a record, which it generates at the first use. */
    private ObjectNode named(Class<?> type) {
        Class<?> record = EXTENSIONS.getOrDefault(type, type);
        String name = NAMES.getOrDefault(record, record.getSimpleName());
        if (records.computeIfAbsent(name, _ -> record) != record
                || document.at("/components/schemas").has(name)) {
            throw new IllegalStateException("another schema is called " + name + "; rename " + record);
        }
        if (!schemas.containsKey(name)) {
            ObjectNode schema = describe(
                    typed("object").put(GENERATED, true), Javadoc.of(record).markdown());
            schemas.put(name, schema);
            schema.putArray("required");
            addMembers(schema, record, true);
        }
        if (type != record) {
            addMembers(schemas.get(name), type, false);
        }
        return reference("schemas/" + name);
    }

    private void addMembers(ObjectNode owner, Class<?> record, boolean isAlwaysThere) {
        for (Member member : RecordType.of(record).members()) {
            if (member.has(Adapter.NO_JSON)) {
                continue;
            }
            boolean isRequired = isAlwaysThere && !member.mayBeAbsent();
            if (member.has(Adapter.INLINE)) {
                addMembers(owner, member.raw(), isRequired);
                continue;
            }
            ObjectNode schema = schema(member, member.type());
            owner.withObject("/properties").set(member.name(), describe(schema, prose(member, schema)));
            if (isRequired) {
                owner.withArrayProperty("required").add(member.name());
            }
        }
    }

    /** Returns the Javadoc of a member, and the facts that hold only in JSON. */
    private static String prose(Member member, ObjectNode schema) {
        List<String> constants = schema.path("x-extensible-enum")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        return Javadoc.of(member.accessor()).markdown()
                + (member.has(Adapter.SECONDS) ? " In seconds." : "")
                + (member.has(Adapter.OMIT_EMPTY) ? " Absent if empty." : "")
                + (constants.isEmpty() ? "" : " One of `" + String.join("`, `", constants) + "`; more may come.");
    }

    private static ObjectNode describe(ObjectNode node, String prose) {
        return prose.isEmpty() ? node : node.put("description", prose.strip());
    }

    private static ObjectNode typed(String type) {
        return JSON.createObjectNode().put("type", type);
    }

    private static ObjectNode reference(String component) {
        return JSON.createObjectNode().put("$ref", "#/components/" + component);
    }

    private static String print(JsonNode node, String path, String indent) {
        if (node.isEmpty()) {
            return node.toString();
        }
        boolean isMultiline = MULTILINE.matcher(path).matches();
        String inner = isMultiline ? indent + "  " : indent;
        List<String> entries = new ArrayList<>();
        if (node.isArray()) {
            node.forEach(item -> entries.add(print(item, path + " -", inner)));
        } else {
            node.forEachEntry(
                    (name, value) -> entries.add(new TextNode(name) + ": " + print(value, path + " " + name, inner)));
        }
        String text = isMultiline
                ? "\n" + inner + String.join(",\n" + inner, entries) + "\n" + indent
                : String.join(", ", entries);
        return node.isArray() ? "[" + text + "]" : "{" + text + "}";
    }
}
