package io.revtree.service.table;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigException;
import io.revtree.Schema;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.Patch;
import io.revtree.service.value.MaskedValues;
import io.revtree.service.value.NodeValues;
import io.revtree.service.value.OneofMembers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A node while it gets the values of its row. The columns do not overlap, so each cell is read against the node as it was. */
final class RowValues {

    private final Schema schema;
    private final NestedValue before;
    private final boolean mayQuote;
    private Message.Builder node;
    private final Set<FieldDescriptor> repeated = new LinkedHashSet<>();
    private final Set<FieldDescriptor> changed = new LinkedHashSet<>();
    private final OneofMembers oneofs = new OneofMembers();
    private final Map<TableColumn, Cells.Doubt> doubts = new LinkedHashMap<>();
    private int filled;
    private int overwritten;

    RowValues(Schema schema, Message node, boolean mayQuote) {
        this.mayQuote = mayQuote;
        this.schema = schema;
        this.before = NodeValues.of(schema, node);
        this.node = node.toBuilder();
    }

    /**
     * Sets the value of a cell, unless that is empty.
     *
     * @throws ConfigException if the value does not fit
     */
    void set(TableColumn column, String cell) {
        if (cell.isEmpty()) {
            if (keepsValue(column)) {
                doubts.put(column, Cells.Doubt.KEPT_VALUE);
            }
            return;
        }
        NestedValue place = NodeValues.checked(() -> before.toEdit(column.field()));
        Object value = Cells.read(cell, column, place, mayQuote);
        if (value != null) {
            oneofs.add(column.heading(), place);
        }
        List<FieldDescriptor> plain = NodeValues.plainFields(place);
        List<FieldDescriptor> outermost = plain.isEmpty() ? outermost(place) : plain.subList(0, 1);
        if (place.value() != null) {
            repeated.addAll(outermost);
        }
        if (Objects.equals(value, place.value())
                || Objects.equals(value, place.orDefault().value())) {
            return;
        }
        if (plain.isEmpty()) {
            NestedValue now = NodeValues.toEdit(NodeValues.of(schema, node()), column.field());
            node = NodeValues.checked(() -> now.replacedBy(value)).toBuilder();
        } else { // the other way encodes the whole node for each cell
            set(node, plain, value);
        }
        changed.addAll(outermost);
        Cells.Doubt doubt = place.isSecret() ? null : Cells.doubt(cell, value);
        if (doubt != null) {
            doubts.put(column, doubt);
        }
        if (place.value() == null) {
            filled++;
        } else {
            overwritten++;
        }
    }

    /** The tables of a schema with plain spelling are whole files, in which an empty cell is seldom meant as "unchanged". */
    private boolean keepsValue(TableColumn column) {
        FieldDescriptor field =
                node.getDescriptorForType().findFieldByName(column.field().toString());
        return field != null
                && !field.isRepeated()
                && node.hasField(field)
                && !"".equals(node.getField(field))
                && FileForm.hasPlainSpelling(field.getFile());
    }

    private List<FieldDescriptor> outermost(NestedValue place) {
        return MaskedValues.maskPaths(place).stream()
                .map(path -> node.getDescriptorForType().findFieldByName(path.split("\\.", 2)[0]))
                .toList();
    }

    private static void set(Message.Builder message, List<FieldDescriptor> fields, @Nullable Object value) {
        FieldDescriptor first = fields.get(0);
        if (fields.size() > 1) {
            Message.Builder inner = ((Message) message.getField(first)).toBuilder();
            set(inner, fields.subList(1, fields.size()), value);
            message.setField(first, inner.buildPartial());
        } else if (value == null) {
            message.clearField(first);
        } else {
            message.setField(first, value);
        }
    }

    Message node() {
        return node.buildPartial();
    }

    /** Returns the cells whose effect may not be meant. */
    Map<TableColumn, Cells.Doubt> doubts() {
        return doubts;
    }

    /** Returns the number of unset places that have got a value. */
    int filled() {
        return filled;
    }

    /** Returns the number of values that were replaced or cleared. */
    int overwritten() {
        return overwritten;
    }

    /** Returns the patch of the fields that have changed, and of some whose present values the row repeats. */
    Patch.Fields patch(Predicate<String> isRepeated) {
        Set<FieldDescriptor> fields = new LinkedHashSet<>(changed);
        for (FieldDescriptor field : repeated) {
            if (isRepeated.test(field.getName())) {
                fields.add(field);
            }
        }
        Message.Builder values = node.getDefaultInstanceForType().newBuilderForType();
        List<String> names = new ArrayList<>();
        for (FieldDescriptor field : fields) {
            names.add(field.getName());
            if (field.isRepeated() || node.hasField(field)) {
                values.setField(field, node.getField(field));
            }
        }
        return new Patch.Fields(values.buildPartial(), names);
    }
}
