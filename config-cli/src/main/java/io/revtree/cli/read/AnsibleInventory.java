package io.revtree.cli.read;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.FoundNode;
import io.revtree.Schema;
import io.revtree.cli.command.TreeConnection;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.Page;
import io.revtree.service.TreeState;
import io.revtree.service.text.Text;
import io.revtree.service.value.Arguments;
import io.revtree.service.value.NodeValues;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Rollouts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The answer of an inventory script to Ansible's {@code --list}. It keeps the text of all hosts until it is printed, so that a refusal
 * leaves no partial inventory. Not thread-safe.
 */
final class AnsibleInventory {
    private static final String ALL = "/groups/all";
    private static final int NAMED_MAX = 10;

    private final TreeState state;
    private final JsonCodec codec;
    private final List<FieldPath> groupBy;
    private final AnsibleValues values;
    private final Map<String, String> pathsByHost = new HashMap<>();
    private final List<String> hostLines = new ArrayList<>();
    private final Set<String> allHosts = new LinkedHashSet<>();
    private final Map<String, Set<String>> hostsByGroup = new TreeMap<>(Map.of("all", allHosts));
    private final Set<FieldDescriptor> seenFields = new HashSet<>();
    private final Set<String> omitted = new TreeSet<>();
    private String variablesOfAll = "";
    private @Nullable String unevaluated;

    AnsibleInventory(
            TreeState state,
            JsonCodec codec,
            List<String> groupBy,
            boolean allowsTemplates,
            boolean isRevealed,
            boolean omitsSecrets) {
        this.state = state;
        this.codec = codec;
        this.groupBy = groupBy.stream().map(NodeValues::path).toList();
        this.values = new AnsibleValues(
                allowsTemplates, isRevealed, omitsSecrets ? omitted : null, place -> unevaluated = place);
    }

    /** Adds a node as the host that the end of its path names. */
    void add(String path, Message node) {
        if (path.equals("/")) {
            throw AnsibleValues.refusal(path, HostVariables.NO_HOST);
        }
        String host = AnsibleValues.name(path, ConfigPath.decode(path.substring(path.lastIndexOf('/') + 1), path));
        String other = pathsByHost.putIfAbsent(host, path);
        if (other != null) {
            throw AnsibleValues.refusal(
                    path,
                    other + " has the same name, so Ansible would see one host; rename one, or narrow the pattern");
        }
        hostLines.add(new JsonPrimitive(host) + ":" + values.variables(path, node, codec));
        allHosts.add(host);
        for (FieldPath field : groupBy) {
            NestedValue value = NodeValues.own(NodeValues.of(state.schema(), node), field);
            join(host, path + " " + field, value.orDefault().element(codec));
            if (value.value() != null && value.field() != null) {
                addEmptyGroups(value.field());
            }
        }
    }

    /** Gives the group all the values of the layer with that name. Ansible's implicit localhost has no others. */
    void addDefaults(String pattern, Function<FoundNode, Message> revealing) {
        Schema schema = state.schema();
        if (!allHosts.isEmpty()
                && schema.typesOf(pattern).stream()
                        .allMatch(type -> schema.layers()
                                .getOrDefault(type.getFullName(), List.of())
                                .contains(ALL))) {
            variablesOfAll =
                    ",\"vars\":" + values.variables(ALL, revealing.apply(new FoundNode(ALL, state.get(ALL, 0))), codec);
        }
    }

    private void join(String host, String place, JsonElement groups) {
        if (groups instanceof JsonArray list) {
            list.forEach(group -> join(host, place, group));
        } else if (groups.isJsonObject()) {
            throw AnsibleValues.refusal(
                    place, "an object cannot name a group; give --group-by a single value or a list of them");
        } else if (groups instanceof JsonPrimitive name && !name.getAsString().isEmpty()) {
            if (AnsibleValues.isSealed(name) && !values.isRevealed()) {
                throw AnsibleValues.refusal(
                        place, "a sealed secret cannot name a group; give --reveal, or group by another field");
            }
            group(place, values.unsealed(place, name).getAsString()).add(host);
        }
    }

    /**
     * Adds all layers that a field could name, since {@code groups['spare']} fails in a template unless that group exists. The caller has read
     * one of these layers, and so may list their container.
     */
    private void addEmptyGroups(FieldDescriptor field) {
        Schema schema = state.schema();
        if (!seenFields.add(field)
                || !schema.layers()
                        .getOrDefault(field.getContainingType().getFullName(), List.of())
                        .contains(field.getName())) {
            return;
        }
        String container = schema.references().getOrDefault(field.getFullName(), "");
        if (container.startsWith("/")) {
            try (Stream<String> keys = state.keys(container)) {
                keys.forEach(key -> group(container + "/" + key, ConfigPath.decode(key, key)));
            }
        }
    }

    private Set<String> group(String place, String name) {
        if (name.equals("_meta")) {
            throw AnsibleValues.refusal(place, "Ansible reserves the name _meta; rename this group");
        }
        return hostsByGroup.computeIfAbsent(AnsibleValues.name(place, name), absent -> new LinkedHashSet<>());
    }

    /** Returns a warning for each reconciler that keeps the newest commit from nodes like these hosts, since a play would bypass it. */
    List<String> notesOnWaves(TreeConnection tree, String pattern) {
        Schema schema = state.schema();
        List<String> notes = new ArrayList<>();
        try {
            for (ReconcilerStatus status : tree.service().reconcilers().list()) {
                Rollouts rollouts = status.rollouts();
                if (rollouts != null
                        && (rollouts.halted() != null || rollouts.held() > 0)
                        && status.branch().equals(tree.branch())
                        && !Collections.disjoint(schema.typesOf(pattern), schema.typesOf(status.pattern()))) {
                    notes.add("reconciler " + status.name()
                            + (rollouts.halted() != null ? " has halted a roll-out" : " has held targets")
                            + ", but a play with this inventory gives the newest commit to all its hosts; see revtree status "
                            + Arguments.quoted(status.name()));
                }
            }
        } catch (ConfigException e) {
            // The caller may not see the reconcilers, which must not cost it the inventory.
        }
        return notes;
    }

    /** Prints one JSON object, with a line for each group and each host. */
    void print(Consumer<String> lines, Consumer<String> note) {
        if (allHosts.isEmpty()) {
            note.accept("no node matches, so the inventory has no hosts");
        }
        if (unevaluated != null) {
            note.accept(Text.plain(unevaluated)
                    + " looks like a template, and stays a text; add --templates to evaluate such texts");
        }
        if (!omitted.isEmpty()) {
            note.accept("left out " + Text.count(omitted.size(), "variable", "variables") + " with secrets: "
                    + Text.plain(String.join(", ", Page.first(List.copyOf(omitted), NAMED_MAX)))
                    + (omitted.size() > NAMED_MAX ? " and " + (omitted.size() - NAMED_MAX) + " more" : "")
                    + "; a task that uses one fails");
        }
        lines.accept("{");
        hostsByGroup.forEach((group, hosts) -> {
            JsonArray names = new JsonArray();
            hosts.forEach(names::add);
            lines.accept(new JsonPrimitive(group) + ":{\"hosts\":" + names + (group.equals("all") ? variablesOfAll : "")
                    + "},");
        });
        lines.accept("\"_meta\":{\"hostvars\":{");
        for (int i = 0; i < hostLines.size(); i++) {
            lines.accept(hostLines.get(i) + (i + 1 < hostLines.size() ? "," : ""));
        }
        lines.accept("}}}");
    }
}
