package io.revtree.cli.proto;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.Schema;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.internal.bridge.StoredFiles;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A child field that is declared by the option {@code --child} and not in the .proto files. The form is
 * {@code pkg.Message.field=key}, with commas between several key fields, or {@code pkg.Message.field} for a single
 * child or a list.
 *
 * @param field the full name of the field
 * @param key the key fields; empty for a single child or a list
 */
public record ChildDeclaration(String field, List<String> key) {

    /** Parses the values of all such options. */
    public static List<ChildDeclaration> parse(List<String> arguments) {
        List<ChildDeclaration> all =
                arguments.stream().map(ChildDeclaration::parse).distinct().toList();
        Set<String> fields = new HashSet<>();
        for (ChildDeclaration child : all) {
            if (!fields.add(child.field)) {
                throw new UsageFault("--child " + child.field + " is given with two keys; give it once, and a key of"
                        + " several fields as " + child.field + "=one,other");
            }
        }
        return all;
    }

    private static ChildDeclaration parse(String argument) {
        int equals = argument.indexOf('=');
        String field = equals < 0 ? argument : argument.substring(0, equals);
        List<String> key =
                equals < 0 ? List.of() : List.of(argument.substring(equals + 1).split(",", -1));
        if (field.lastIndexOf('.') < 1 || key.contains("")) {
            throw new UsageFault(
                    "--child " + argument + " does not have the form pkg.Message.field or pkg.Message.field=key");
        }
        return new ChildDeclaration(field, key);
    }

    /** Refuses this declaration if its message is not a node of the schema, so that it would have no effect. */
    public void checkEffect(Schema schema) {
        String owner = field.substring(0, field.lastIndexOf('.'));
        List<FieldDescriptor> missing =
                new ChildRoutes(new StoredFiles(schema.files())).plainFields(schema.root(), owner);
        String problem = "--child " + field + " would have no effect, because " + owner;
        if (missing == null) {
            throw new CommandFault(problem + " is not reachable from the root " + schema
                    + " through fields that can be children, unlike those in a map, a oneof or an Any; leave it out,"
                    + " or align the elements of a list by --deep-merge and --merge-key");
        }
        if (!missing.isEmpty()) {
            throw new CommandFault(missing.stream()
                    .map(plain -> " --child " + plain.getFullName() + (plain.isRepeated() ? "[=KEY]" : ""))
                    .collect(Collectors.joining("", problem + " is not a node itself; add", "")));
        }
    }
}
