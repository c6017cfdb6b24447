package io.revtree.service.yaml;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.revtree.service.yaml.YamlAnchors.Node;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/**
 * The reader of the documents of one YAML text as JSON values. Comments are left out, an alias is a copy of its anchor, and {@code <<} adds the members of another
 * mapping, as in YAML 1.1.
 */
final class YamlReader {

    private final YamlAnchors anchors;
    private final Deque<Collection> open = new ArrayDeque<>();

    /** The names that have quotes, of those that would be ambiguous or a natural number without: {@code "010"}. */
    private final IdentityHashMap<JsonObject, Set<String>> quotedNames = new IdentityHashMap<>();

    /** The members of the outermost mappings that have an anchor in their value. */
    private final IdentityHashMap<JsonObject, Set<String>> anchorMembers = new IdentityHashMap<>();

    /** @param textLength the length of the whole text, which limits what aliases can repeat */
    YamlReader(int textLength) {
        anchors = new YamlAnchors(textLength);
    }

    /** Reads the events behind the start of a document, and returns null if it is empty. */
    @Nullable
    JsonElement document(YamlEvents events) {
        anchors.nextDocument();
        Event first = events.next();
        return isNull(first) ? null : read(first, events);
    }

    /** Returns whether an event is nothing or null, which is what some programs write for an empty document. */
    static boolean isNull(Event event) {
        if (!(event instanceof ScalarEvent scalar)) {
            return false;
        }
        JsonElement json = YamlTag.value(scalar);
        return json.isJsonNull() || (!isText(json) && new YamlScalar(json.getAsString()).isNull());
    }

    private static boolean isText(JsonElement json) {
        return json instanceof JsonPrimitive primitive && primitive.isString();
    }

    /** Returns a name as the key of a map, whose type the map decides. */
    JsonElement key(JsonObject mapping, String name) {
        return isQuoted(mapping, name) ? new JsonPrimitive(name) : new JsonPrimitive(new YamlScalar(name));
    }

    private boolean isQuoted(JsonObject mapping, String name) {
        return quotedNames.getOrDefault(mapping, Set.of()).contains(name);
    }

    private void noteQuoted(JsonObject mapping, String name) {
        quotedNames.computeIfAbsent(mapping, _ -> new HashSet<>()).add(name);
    }

    /** Returns whether a mapping is the outermost one of a document, and has an anchor in the value of a member. */
    boolean definesAnchor(JsonObject mapping, String name) {
        return anchorMembers.getOrDefault(mapping, Set.of()).contains(name);
    }

    /** Reads a value without recursion, so that no depth exhausts the stack. */
    private JsonElement read(Event first, YamlEvents events) {
        for (Event event = first; ; event = events.next()) {
            if (event instanceof CollectionStartEvent start) {
                YamlTag.check(start);
                anchors.begin(start);
                open.push(start.getEventId() == Event.ID.SequenceStart ? new Sequence(start) : new Mapping(start));
                continue;
            }
            NodeEvent begin;
            Node node;
            if (event instanceof CollectionEndEvent) {
                Collection ended = open.pop();
                begin = ended.start;
                node = define(begin, new Node(ended.end(), ended.values, ended.characters, ended.depth));
            } else if (event instanceof ScalarEvent scalar) {
                begin = scalar;
                anchors.begin(scalar);
                node = define(
                        begin,
                        new Node(YamlTag.value(scalar), 1, scalar.getValue().length() + 1L, 0));
            } else {
                begin = (AliasEvent) event;
                node = anchors.repeat((AliasEvent) event, open.size());
            }
            if (open.isEmpty()) {
                return node.json();
            }
            open.element().add(node, begin);
        }
    }

    private Node define(NodeEvent event, Node node) {
        anchors.end(event, node);
        if (event.getAnchor().isPresent() && open.peekLast() instanceof Mapping top && top.name != null) {
            anchorMembers.computeIfAbsent(top.members, _ -> new HashSet<>()).add(top.name);
        }
        return node;
    }

    /** A list or a mapping that has not ended yet, with its extent so far. */
    private abstract static class Collection {
        final CollectionStartEvent start;
        long values = 1;
        long characters = 1;
        int depth = 1;

        Collection(CollectionStartEvent start) {
            this.start = start;
        }

        final void add(Node node, Event event) {
            values += node.values();
            characters += node.characters();
            depth = Math.max(depth, node.depth() + 1);
            take(node.json(), event);
        }

        /** Takes the next element, name or value. */
        abstract void take(JsonElement json, Event event);

        abstract JsonElement end();
    }

    private static final class Sequence extends Collection {
        private final JsonArray elements = new JsonArray();

        Sequence(CollectionStartEvent start) {
            super(start);
        }

        @Override
        void take(JsonElement json, Event event) {
            elements.add(json);
        }

        @Override
        JsonElement end() {
            return elements;
        }
    }

    private final class Mapping extends Collection {
        private final JsonObject members = new JsonObject();

        /** The names that {@code <<} adds, each with the mapping that it comes from. */
        private final Map<String, JsonObject> merged = new LinkedHashMap<>();

        /** The names to which two {@code <<} give different values, each with the value of the second one. */
        private final Map<String, Event> disputed = new LinkedHashMap<>();

        /** The name whose value comes next; null before the name. */
        private @Nullable String name;

        private boolean isMerge;

        Mapping(CollectionStartEvent start) {
            super(start);
        }

        @Override
        void take(JsonElement json, Event event) {
            if (name == null) {
                takeName(json, event);
                return;
            }
            if (isMerge) {
                merge(json, event);
            } else {
                members.add(name, json);
            }
            name = null;
        }

        private void takeName(JsonElement json, Event event) {
            if (json instanceof JsonPrimitive text) {
                name = text.getAsString();
            } else if (event instanceof ScalarEvent scalar && !scalar.getValue().isEmpty()) {
                name = scalar.getValue(); // null is a name too
            } else {
                throw YamlEvents.refused(event, "a name is missing before the colon");
            }
            isMerge = YamlTag.isMergeKey(event);
            if (!isMerge && members.has(name)) {
                throw YamlEvents.refused(
                        event, "\"" + name + "\" occurs twice in one mapping", "this name occurs twice in one mapping");
            }
            YamlScalar unquoted = new YamlScalar(name);
            if (isText(json) && (unquoted.isNatural() || unquoted.isAmbiguous())) {
                noteQuoted(members, name);
            }
        }

        private void merge(JsonElement json, Event event) {
            Map<String, JsonObject> added = new LinkedHashMap<>();
            for (JsonElement element : json instanceof JsonArray list ? list : List.of(json)) {
                if (!(element instanceof JsonObject mapping)) {
                    throw YamlEvents.refused(event, "<< takes a mapping, or a list of mappings");
                }
                mapping.keySet().forEach(member -> added.putIfAbsent(member, mapping));
            }
            added.forEach((member, mapping) -> {
                JsonObject earlier = merged.putIfAbsent(member, mapping);
                if (earlier != null && !isSame(earlier.get(member), mapping.get(member))) {
                    disputed.put(member, event);
                }
            });
        }

        @SuppressWarnings("ReferenceEquality") // equals would take each YamlScalar for a number
        private static boolean isSame(JsonElement one, JsonElement other) {
            return one == other
                    || (one.isJsonPrimitive()
                            && other.isJsonPrimitive()
                            && isText(one) == isText(other)
                            && one.getAsString().equals(other.getAsString()));
        }

        @Override
        JsonElement end() {
            disputed.forEach((member, event) -> {
                if (!members.has(member)) {
                    String problem = " comes from two <<, and readers of YAML disagree on which one counts;"
                            + " write one, as in <<: [*a, *b], where the first counts";
                    throw YamlEvents.refused(event, "\"" + member + "\"" + problem, "a member" + problem);
                }
            });
            merged.forEach((member, mapping) -> {
                if (!members.has(member)) {
                    members.add(member, mapping.get(member));
                    if (isQuoted(mapping, member)) {
                        noteQuoted(members, member);
                    }
                }
            });
            return members;
        }
    }
}
