package io.revtree.simulation;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A state of the simulated tree, or of a part of it, as a flat map. An unset field reads as the empty text. Immutable. */
record Values(SortedMap<Cell, String> cells) {
    static final Values NONE = new Values(new TreeMap<>());

    /** Returns the values of a node and of the nodes below it. */
    static Values of(String path, @Nullable Message node) {
        return of(path, node, false);
    }

    /** Returns the values of a tree, which must have no others. */
    static Values ofTree(Message root) {
        return of("/", root, true);
    }

    private static Values of(String path, @Nullable Message node, boolean isWhole) {
        SortedMap<Cell, String> cells = new TreeMap<>();
        if (node != null) {
            collect(path.equals("/") ? "" : path, node, isWhole, cells);
        }
        return new Values(cells);
    }

    private static void collect(String path, Message node, boolean isWhole, Map<Cell, String> cells) {
        Promise.NOTHING_UNASKED.check(
                !isWhole || node.getUnknownFields().asMap().isEmpty(), path, "has a value in a removed field");
        node.getAllFields().forEach((field, value) -> {
            if (value instanceof List<?> children) {
                for (Object each : children) {
                    Message child = (Message) each;
                    collect(path + "/" + field.getName() + "/" + text(child, "name"), child, isWhole, cells);
                }
            } else {
                cells.put(new Cell(path, field.getName()), textOf(value));
            }
        });
    }

    static String text(Message node, String field) {
        return textOf(node.getField(node.getDescriptorForType().findFieldByName(field)));
    }

    /** A migration may have widened a text to free JSON. */
    private static String textOf(Object value) {
        return value instanceof Message free ? text(free, "string_value") : (String) value;
    }

    String get(Cell cell) {
        return cells.getOrDefault(cell, "");
    }

    String get(String path, String field) {
        return get(new Cell(path, field));
    }

    /** Returns the paths of the devices. */
    List<String> devices() {
        return cells.keySet().stream()
                .filter(cell -> cell.field().equals("ip"))
                .map(Cell::path)
                .toList();
    }

    /** Returns the cells that give a device its inheritable values: its own, or else those of its site or its profile. */
    Stream<Cell> inheritedBy(String device) {
        List<String> strongestFirst =
                List.of(device, device.substring(0, device.indexOf("/devs")), "/profs/" + get(device, "prof"));
        return Cell.INHERITED_FIELDS.stream()
                .map(field -> strongestFirst.stream()
                        .map(node -> new Cell(node, field))
                        .filter(cell -> !get(cell).isEmpty())
                        .findFirst()
                        .orElse(new Cell(device, field)));
    }

    /** Returns the values of a device with those that it inherits. */
    Values effective(String device) {
        return within(device)
                .with(inheritedBy(device).collect(Collectors.toMap(cell -> new Cell(device, cell.field()), this::get)));
    }

    Values within(String place) {
        return mapped((cell, value) -> cell.isWithin(place) ? value : "");
    }

    Values without(String place) {
        return mapped((cell, value) -> cell.isWithin(place) ? "" : value);
    }

    Values with(Cell cell, String value) {
        return with(Map.of(cell, value));
    }

    Values with(Map<Cell, String> changes) {
        SortedMap<Cell, String> next = new TreeMap<>(cells);
        next.putAll(changes);
        next.values().removeIf(String::isEmpty);
        return new Values(next);
    }

    Values mapped(BiFunction<Cell, String, String> function) {
        Map<Cell, String> next = new TreeMap<>(cells);
        next.replaceAll(function);
        return NONE.with(next);
    }

    /** Returns the cells in which another state differs, with its values. */
    Map<Cell, String> changesTo(Values other) {
        Map<Cell, String> changes = new TreeMap<>(other.cells);
        cells.keySet().forEach(cell -> changes.putIfAbsent(cell, ""));
        changes.entrySet().removeIf(change -> get(change.getKey()).equals(change.getValue()));
        return changes;
    }

    /** Returns the message of a node without children, and without the fields that its type no longer has. */
    Message message(String path, Descriptor type) {
        Message.Builder node = DynamicMessage.newBuilder(type);
        within(path).cells.forEach((cell, value) -> {
            FieldDescriptor field = type.findFieldByName(cell.field());
            if (field != null) {
                node.setField(
                        field,
                        field.getType() == FieldDescriptor.Type.STRING
                                ? value
                                : DynamicMessage.newBuilder(field.getMessageType())
                                        .setField(field.getMessageType().findFieldByName("string_value"), value)
                                        .build());
            }
        });
        return node.build();
    }

    /** Returns the devices whose address an earlier one has too. */
    List<String> sharingAnAddress() {
        Set<String> seen = new HashSet<>();
        return devices().stream().filter(path -> !seen.add(get(path, "ip"))).toList();
    }
}
