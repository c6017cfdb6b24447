package io.revtree.service.value;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.json.TextPosition;
import io.revtree.internal.proto.json.ValuePositions;
import io.revtree.service.yaml.YamlDocument;
import io.revtree.service.yaml.YamlText;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The view of a file as a node with fields at its top, even if the file is a map or a list, or has several documents. The type's
 * {@link FileForm} names the fields for these. Errors have their positions in the file.
 */
public final class FileText {

    private FileText() {}

    /** Returns the documents of a text that are not empty. JSON always has one. */
    public static List<? extends JsonSource> documents(JsonSource text) {
        return text instanceof YamlText yaml
                ? yaml.documents()
                : List.of(new ParsedValue(text, text.parse(), text.place()));
    }

    /** Returns the text of one node with fields at its top, which is the given text for most types. A type that an extension could give another form refuses a text that needs one. */
    public static JsonSource asNode(JsonSource text, Descriptor type) {
        if (!FileForm.hasPlainSpelling(type.getFile()) && FileForm.hasOnlyFields(type)) {
            return text;
        }
        List<? extends JsonSource> documents;
        try {
            documents = documents(text);
        } catch (InvalidJsonException e) {
            throw e.unquoted(); // the text can have secrets
        }
        if (documents.size() < 2) {
            return documents.isEmpty() ? text : withFields(documents.get(0), type);
        }
        FieldDescriptor next = FileForm.nextDocuments(type);
        TextPosition second = ((YamlDocument) documents.get(1)).position();
        if (next == null) {
            throw InvalidJsonException.lackingField(
                    second, "a second document begins, and " + type.getFullName() + " has no field for it");
        }
        List<JsonSource> nodes =
                documents.stream().map(each -> withFields(each, type)).toList();
        if (!(nodes.get(0).parse() instanceof JsonObject first)) {
            return nodes.get(0); // the reader names the error
        }
        if (first.has(next.getName()) || first.has(next.getJsonName())) {
            throw new InvalidJsonException(
                    second,
                    "a second document begins, although the first has " + next.getName() + "; keep one of the two");
        }
        return new Joined(nodes, next.getName(), first);
    }

    private static JsonSource withFields(JsonSource document, Descriptor type) {
        JsonElement value = document.parse();
        if (value instanceof JsonArray list) {
            FieldDescriptor items = FileForm.items(type);
            if (items == null) {
                throw InvalidJsonException.lackingField(
                        document.positionOf(document.place()),
                        "it is a list, and " + type.getFullName() + " has no field for the elements of such a file");
            }
            return new Wrapped(document, items, list, list.isEmpty());
        }
        FieldDescriptor content = FileForm.content(type);
        return content != null && value instanceof JsonObject members && isMap(members, content)
                ? new Wrapped(document, content, members, false)
                : document;
    }

    /** Returns whether the names at the top of a text are those of entries. A node may also be written with its fields, as in a list. */
    public static boolean isMap(JsonObject members, FieldDescriptor content) {
        Set<String> fields = new HashSet<>(Set.of("@unknown"));
        content.getContainingType()
                .getFields()
                .forEach(each -> fields.addAll(List.of(each.getName(), each.getJsonName())));
        return !members.has(content.getName()) && !fields.containsAll(members.keySet());
    }

    /** A document as the value of a node's only field. */
    private static final class Wrapped implements JsonSource {

        private final JsonSource text;
        private final String field;
        private final JsonObject node = new JsonObject();

        Wrapped(JsonSource text, FieldDescriptor field, JsonElement value, boolean isEmpty) {
            this.text = text;
            this.field = field.getName();
            if (!(isEmpty && field.isRepeated())) { // the node itself stands for an empty list
                node.add(this.field, value);
            }
        }

        @Override
        public JsonElement parse() {
            return node;
        }

        @Override
        public TextPosition positionOf(String place) {
            String own = "$." + field;
            return text.positionOf(place.startsWith(own) ? "$" + place.substring(own.length()) : "$");
        }

        @Override
        public ValuePositions positions() {
            ValuePositions value = text.positions();
            return new ValuePositions(value.position(), Map.of(field, value), List.of());
        }

        @Override
        public JsonElement key(JsonObject object, String name) {
            return text.key(object, name);
        }
    }

    /** The first document of a text, with the others in a field. */
    private static final class Joined implements JsonSource {

        private final JsonSource first;
        private final List<JsonSource> others;
        private final String field;
        private final JsonObject firstMembers;
        private final JsonObject node = new JsonObject();

        Joined(List<JsonSource> documents, String field, JsonObject firstMembers) {
            this.first = documents.get(0);
            this.others = documents.subList(1, documents.size());
            this.field = field;
            this.firstMembers = firstMembers;
            JsonArray values = new JsonArray();
            others.forEach(document -> values.add(document.parse()));
            firstMembers.asMap().forEach(node::add);
            node.add(field, values);
        }

        @Override
        public JsonElement parse() {
            return node;
        }

        @Override
        public TextPosition positionOf(String place) {
            Matcher step = Pattern.compile("\\$\\." + field + "\\[(\\d{1,9})]").matcher(place);
            if (!step.lookingAt() || Integer.parseInt(step.group(1)) >= others.size()) {
                return first.positionOf(place);
            }
            return others.get(Integer.parseInt(step.group(1))).positionOf("$" + place.substring(step.end()));
        }

        @Override
        public ValuePositions positions() {
            ValuePositions own = first.positions();
            List<ValuePositions> elements =
                    others.stream().map(JsonSource::positions).toList();
            Map<String, ValuePositions> members = new LinkedHashMap<>(own.members());
            members.put(field, new ValuePositions(elements.get(0).position(), Map.of(), elements));
            return new ValuePositions(own.position(), members, List.of());
        }

        /** The documents of one text know the names of all. */
        @Override
        public JsonElement key(JsonObject object, String name) {
            return first.key(object, name);
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // an equal object can be further inside
        public boolean definesAnchor(JsonObject object, String name) {
            return first.definesAnchor(object == node ? firstMembers : object, name);
        }
    }
}
