package io.revtree.service.table;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import io.revtree.FieldPath;
import io.revtree.Schema;
import io.revtree.internal.proto.json.FieldValues;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.RequestException;
import io.revtree.service.value.FieldAssignment;
import io.revtree.service.value.FieldCondition;
import io.revtree.service.value.NodeValues;
import io.revtree.service.value.ValueFilter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A column of a table, for the nodes of one type.
 *
 * @param index its position, from 0
 * @param heading its heading as it is written
 * @param field the field that the heading names
 * @param hasCommas whether a cell that is imported has a comma, so that a point in a number may separate thousands
 */
record TableColumn(int index, String heading, FieldPath field, boolean hasCommas) {

    /** The heading of the column with the paths of the nodes. */
    static final String PATH = "_path";

    /**
     * Returns the column of a heading for each type that has its field. Names of fields can differ in case, blanks and punctuation.
     *
     * @throws RequestException if no type has it
     */
    static Map<String, TableColumn> byType(int index, String heading, List<Descriptor> types, Schema schema) {
        Map<String, TableColumn> columns = new HashMap<>();
        RequestException refusal = null;
        for (Descriptor type : types) {
            try {
                columns.put(type.getFullName(), new TableColumn(index, heading, field(heading, type, schema), false));
            } catch (RequestException e) {
                refusal = refusal == null ? e : refusal;
            }
        }
        if (refusal != null && columns.isEmpty()) {
            throw refusal;
        }
        return columns;
    }

    private static FieldPath field(String heading, Descriptor type, Schema schema) {
        NestedValue empty = NodeValues.of(schema, DynamicMessage.getDefaultInstance(type));
        String condition = withProtoNames(heading, type) + "=null";
        FieldAssignment parsed = FieldAssignment.parse(condition, type, empty.codec());
        if (!parsed.value().equals("null")
                || !FieldCondition.withoutValue(condition).equals(parsed.written())
                || parsed.path().steps().contains(new FieldPath.Each())) {
            throw RequestException.unfit(heading
                    + " does not name one value; write a field path, as in bgp.asn or routes[name=web].cluster");
        }
        ValueFilter unusedFilter = new ValueFilter(List.of(condition), List.of(type), schema, empty.codec());
        NestedValue _ = NodeValues.checked(() -> empty.refusingChildren(parsed.path()));
        return parsed.path();
    }

    /** Returns the heading for a path of fields: their JSON names under {@code revtree.plain_spelling}, if an import reads these back. */
    static String headingOf(String path, Descriptor type) {
        StringJoiner heading = new StringJoiner(".");
        Descriptor owner = type;
        for (String name : path.split("\\.", -1)) {
            FieldDescriptor field = owner.findFieldByName(name);
            heading.add(
                    field.toProto().hasJsonName() && FileForm.hasPlainSpelling(field.getFile())
                            ? field.getJsonName()
                            : name);
            owner = FieldValues.hasFields(field) ? field.getMessageType() : owner;
        }
        return withProtoNames(heading.toString(), type).equals(path) ? heading.toString() : path;
    }

    /** Spells the fields with which a heading begins as the schema does. The keys of maps stay as they are. */
    private static String withProtoNames(String heading, Descriptor type) {
        StringBuilder spelled = new StringBuilder();
        String rest = heading;
        for (Descriptor owner = type; JsonCodec.hasFieldsAsMembers(owner); ) {
            String first = firstName(rest);
            FieldDescriptor field = named(first, owner);
            if (field == null || !(field.isRepeated() || field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)) {
                FieldDescriptor whole = named(rest, owner); // as in "Serial No."
                return spelled + (whole == null ? rest : whole.getName());
            }
            spelled.append(field.getName());
            rest = rest.substring(first.length());
            if (!FieldValues.hasFields(field) || !rest.startsWith(".")) {
                break;
            }
            spelled.append('.');
            rest = rest.substring(1);
            owner = field.getMessageType();
        }
        return spelled + rest;
    }

    private static @Nullable FieldDescriptor named(String name, Descriptor type) {
        String wanted = Cells.folded(name);
        List<FieldDescriptor> alike = type.getFields().stream()
                .filter(field -> foldedNames(field).anyMatch(wanted::equals))
                .toList();
        FieldDescriptor exact = type.findFieldByName(name);
        return exact != null
                ? exact
                : alike.stream()
                        .filter(field ->
                                alike.size() == 1 || field.getJsonName().equals(name))
                        .findFirst()
                        .orElse(null);
    }

    /** Returns a quick test of whether a cell looks like a heading for any of the types. */
    static Predicate<String> headingsOf(List<Descriptor> types) {
        Set<String> names = types.stream()
                .flatMap(type -> type.getFields().stream())
                .flatMap(TableColumn::foldedNames)
                .collect(Collectors.toSet());
        return cell -> cell.equalsIgnoreCase(PATH)
                || names.contains(Cells.folded(firstName(cell)))
                || names.contains(Cells.folded(cell));
    }

    private static String firstName(String heading) {
        return heading.split("[.\\[]", 2)[0];
    }

    private static Stream<String> foldedNames(FieldDescriptor field) {
        return Stream.of(Cells.folded(field.getName()), Cells.folded(field.getJsonName()));
    }
}
