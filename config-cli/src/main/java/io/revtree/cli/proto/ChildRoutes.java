package io.revtree.cli.proto;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.bridge.StoredFiles;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The ways from the root of a schema to its message types. A declared child has an effect only if children lead all the
 * way to the message that has it.
 */
final class ChildRoutes {

    /** A type, and the fields on the way to it that are not children. */
    private record Route(Descriptor type, List<FieldDescriptor> plain) {}

    private final Set<String> children;
    private final Set<String> realTime;

    ChildRoutes(StoredFiles files) {
        this.children = files.childFields();
        this.realTime = files.realTimeFields();
    }

    /**
     * Returns the fewest fields that must become children for a type to be a node.
     *
     * @param type the full name of a message
     * @return the fields from the root downwards; empty if it is a node, null if no children can lead to it
     */
    @Nullable
    List<FieldDescriptor> plainFields(Descriptor root, String type) {
        Set<String> visited = new HashSet<>();
        Deque<Route> open = new ArrayDeque<>(List.of(new Route(root, List.of())));
        while (!open.isEmpty()) {
            Route route = open.removeFirst();
            if (route.type().getFullName().equals(type)) {
                return route.plain();
            }
            if (visited.add(route.type().getFullName())) {
                route.type().getFields().stream().filter(this::canBeChild).forEach(field -> extend(route, field, open));
            }
        }
        return null;
    }

    /** Queues the route through a field, so that routes with fewer plain fields come first. */
    private void extend(Route route, FieldDescriptor field, Deque<Route> open) {
        if (children.contains(field.getFullName())) {
            open.addFirst(new Route(field.getMessageType(), route.plain()));
        } else {
            List<FieldDescriptor> plain = new ArrayList<>(route.plain());
            plain.add(field);
            open.addLast(new Route(field.getMessageType(), plain));
        }
    }

    private boolean canBeChild(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.MESSAGE
                && !field.isMapField()
                && field.getRealContainingOneof() == null
                && !realTime.contains(field.getFullName());
    }
}
