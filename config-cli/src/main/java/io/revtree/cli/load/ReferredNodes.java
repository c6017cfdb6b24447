package io.revtree.cli.load;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.service.NodeLookup;
import io.revtree.service.request.Edit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The search for the nodes that an import must not remove, because a node that remains refers to them or to a descendant. A node that
 * is missed, such as that of a hidden referrer, makes the tree's rules refuse the commit.
 */
final class ReferredNodes {
    private final Schema schema;
    private final Map<String, String> containersByField;
    private final Set<ConfigPath> candidates;

    /** The candidates to which each candidate refers. Those of all other nodes are under the root. */
    private final Map<ConfigPath, Set<ConfigPath>> targets = new HashMap<>();

    private ReferredNodes(Schema schema, List<ConfigPath> candidates) {
        this.schema = schema;
        this.containersByField = schema.references();
        this.candidates = new HashSet<>(candidates);
    }

    /**
     * Returns the candidates for removal that must stay.
     *
     * @param puts the edits of the files, whose references replace the stored ones of the imported nodes
     */
    static Set<ConfigPath> among(
            List<ConfigPath> candidates, NodeLookup state, List<Edit> puts, Set<ConfigPath> imported) {
        ReferredNodes search = new ReferredNodes(state.schema(), candidates);
        search.addFixedLayers();
        if (!candidates.isEmpty() && state.schema().hasRules()) {
            candidates.stream()
                    .map(ConfigPath::above)
                    .distinct()
                    .forEach(each -> search.addStored(each, state, imported));
            for (Edit edit : puts) {
                if (edit instanceof Edit.Put put) {
                    ConfigPath node = ConfigPath.parse(put.path());
                    search.addMessage(node, PathDeclaration.of(state.schema(), node), put.value());
                }
            }
        }
        return search.reachable();
    }

    /** The schema itself names a layer such as {@code /groups/all}, for present and future heirs. */
    private void addFixedLayers() {
        schema.layers().values().stream()
                .flatMap(List::stream)
                .filter(layer -> layer.startsWith("/"))
                .forEach(layer -> add(null, PathDeclaration.canonicalPath(schema, layer)));
    }

    private void addStored(ConfigPath container, NodeLookup state, Set<ConfigPath> imported) {
        state.referencesTo(container.toString(), Integer.MAX_VALUE, reference -> {
            ConfigPath referrer = ConfigPath.parse(reference.path());
            if (owner(referrer, imported) == null) {
                add(owner(referrer, candidates), ConfigPath.parse(reference.target()));
            }
        });
    }

    /** @param declared the declaration of the node if the message is the node itself; null for a message within it */
    private void addMessage(ConfigPath node, @Nullable PathDeclaration declared, Message message) {
        message.getAllFields().forEach((field, content) -> {
            PathDeclaration child = declared == null ? null : declared.child(field.getName());
            List<?> values = content instanceof List<?> list ? list : List.of(content);
            for (int i = 0; i < values.size(); i++) {
                if (child != null && values.get(i) instanceof Message below) {
                    ConfigPath path = node.field(child.name());
                    addMessage(
                            child.isContainer() ? path.with(child.keyOf(below, i, path.toString())) : path,
                            child,
                            below);
                } else {
                    addValue(node, field, values.get(i));
                }
            }
        });
    }

    private void addValue(ConfigPath node, FieldDescriptor field, Object item) {
        Object value = field.isMapField() && item instanceof Message entry
                ? entry.getField(entry.getDescriptorForType().findFieldByName("value"))
                : item;
        String written = containersByField.get(field.getFullName());
        if (value instanceof Message message) {
            addMessage(node, null, message);
        } else if (written != null) {
            ConfigPath container = written.startsWith("/") ? ConfigPath.ROOT : node;
            for (String segment : written.replaceFirst("^/", "").split("/", -1)) {
                container = segment.equals("..") ? container.above() : container.with(segment);
            }
            container = PathDeclaration.canonicalPath(schema, container.toString());
            PathDeclaration declared = PathDeclaration.of(schema, container);
            String text = value.toString();
            String key = declared.canonicalKey(declared.keyFields().size() > 1 ? text : ConfigPath.encode(text));
            if (key != null) {
                add(null, container.with(key));
            }
        }
    }

    /** @param referrer the candidate that has the reference; null for a node that stays anyway */
    private void add(@Nullable ConfigPath referrer, ConfigPath target) {
        ConfigPath candidate = owner(target, candidates);
        if (candidate != null) {
            targets.computeIfAbsent(referrer == null ? ConfigPath.ROOT : referrer, absent -> new HashSet<>())
                    .add(candidate);
        }
    }

    /** Returns the one of some nodes that is at a path or above it; null if none is. */
    private static @Nullable ConfigPath owner(ConfigPath path, Set<ConfigPath> nodes) {
        return path.isRoot() ? null : nodes.contains(path) ? path : owner(path.above(), nodes);
    }

    private Set<ConfigPath> reachable() {
        Set<ConfigPath> reached = new HashSet<>();
        Deque<ConfigPath> open = new ArrayDeque<>(List.of(ConfigPath.ROOT));
        while (!open.isEmpty()) {
            for (ConfigPath target : targets.getOrDefault(open.remove(), Set.of())) {
                if (reached.add(target)) {
                    open.add(target);
                }
            }
        }
        return reached;
    }
}
