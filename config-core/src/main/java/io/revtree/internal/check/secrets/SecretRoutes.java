package io.revtree.internal.check.secrets;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.internal.proto.option.Inheritance;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.inherit.EffectiveChange;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodeWalk;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The fields that decide whose secret an heir gets: those that name layers, and those that hold or cover an inherited secret. Two changes
 * of them can each be harmless, while the second uncovers a secret once the first is rolled back.
 */
public final class SecretRoutes {

    private final TreeSecrets secrets;
    private final Inheritance inheritance;
    private final Set<String> holding = new HashSet<>();

    public SecretRoutes(TreeSecrets secrets) {
        this.secrets = secrets;
        this.inheritance = secrets.schema().inheritance();
        inheritance.pairs().stream()
                .filter(pair -> holdsOrCovers(pair.heir()))
                .forEach(pair -> Collections.addAll(
                        holding, pair.heir().getFullName(), pair.layer().getFullName()));
    }

    private boolean holdsOrCovers(FieldDescriptor field) {
        OneofDescriptor oneof = field.getRealContainingOneof();
        return (oneof == null ? List.of(field) : oneof.getFields()).stream().anyMatch(secrets::leadsToSecret);
    }

    /** Returns whether a change and one of some others may decide on the secrets of one heir. The others are read only if needed. */
    public boolean cross(EffectiveChange change, Supplier<Stream<EffectiveChange>> others) {
        Set<LazyPath> ours = holding.isEmpty() ? Set.of() : changedBy(change, false);
        return !ours.isEmpty()
                && others.get()
                        .map(waiting -> changedBy(waiting, true))
                        .anyMatch(theirs -> !theirs.isEmpty()
                                && (hasLayer(ours) || hasLayer(theirs) || !Collections.disjoint(ours, theirs)));
    }

    private boolean hasLayer(Set<LazyPath> nodes) {
        return nodes.stream().anyMatch(node -> inheritance.isLayer(node.type().fullName()));
    }

    private Set<LazyPath> changedBy(EffectiveChange change, boolean isWaiting) {
        Set<LazyPath> nodes = new HashSet<>();
        new NodeWalk(change.after().context().rootType(), type -> true)
                .between(change.before(), change.after(), pair -> {
                    LazyPath place = pair.place().typedBy(secrets.context().rootType());
                    // A rollback removes an added heir, or keeps all of it.
                    if (place != null
                            && (!isWaiting
                                    || pair.before() != null
                                    || inheritance.isLayer(place.type().fullName()))
                            && !pair.keepsOwn()
                            && !routes(place.type(), pair.ownBefore())
                                    .equals(routes(place.type(), pair.reversed().ownBefore()))) {
                        nodes.add(place);
                    }
                });
        return nodes;
    }

    private Map<FieldDescriptor, Object> routes(NodeType type, byte[] own) {
        Map<FieldDescriptor, Object> routes = new HashMap<>();
        type.parse(own).getAllFields().forEach((field, value) -> {
            if (inheritance.layers().getOrDefault(type.fullName(), List.of()).contains(field.getName())) {
                routes.put(field, value);
            } else if (holding.contains(
                    field.getFullName())) { // a value that does not merge covers the weaker ones, whatever it is
                routes.put(field, inheritance.merges(field) ? value : true);
            }
        });
        return routes;
    }
}
