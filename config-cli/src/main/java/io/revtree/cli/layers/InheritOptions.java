package io.revtree.cli.layers;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.Schema;
import io.revtree.cli.draft.ChildPaths;
import io.revtree.cli.draft.StoredFields;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.bridge.TypeFamilies;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code infer} that declare inheritance. They have the form of those of {@code schema}, and also take paths for types. */
public final class InheritOptions {
    private static final String INHERITS = "--inherits";
    private static final String DEEP = "--inherit-deep";
    private static final String REFERS_TO = "--refers-to";

    @Option(
            names = INHERITS,
            paramLabel = "TYPE=LAYERS",
            description =
                    "Let nodes inherit from layers, weakest first, and give all of them the same fields: Host=/defaults,role,groups."
                            + " TYPE is a message, or a path such as '/hosts/*'.")
    private List<String> inherits = List.of();

    @Option(
            names = DEEP,
            paramLabel = "TYPE",
            description = "Merge the messages, maps and free JSON of a type's layers. Lists never merge.")
    private List<String> deep = List.of();

    @Option(
            names = REFERS_TO,
            paramLabel = "TYPE.FIELD=PATH",
            description = "The container of the layers that a field names, as in Host.role=/roles;"
                    + " by default it is guessed from the field's values and name.")
    private List<String> references = List.of();

    /** Returns whether any of the options is given. */
    public boolean isGiven() {
        return !arguments().isEmpty();
    }

    /** Returns the given options as the unquoted words of a command. */
    public List<String> arguments() {
        List<String> words = new ArrayList<>();
        inherits.forEach(each -> Collections.addAll(words, INHERITS, each));
        deep.forEach(each -> Collections.addAll(words, DEEP, each));
        references.forEach(each -> Collections.addAll(words, REFERS_TO, each));
        return words;
    }

    /** Returns the layers of all types that are fields. */
    List<String> fields() {
        return inherits.stream()
                .flatMap(each -> layersIn(each).stream())
                .filter(InheritOptions::isField)
                .toList();
    }

    static boolean isField(String layer) {
        return !layer.startsWith("/") && !layer.equals("..");
    }

    /** Returns the layers of each named type. */
    Map<Descriptor, List<String>> layers(Schema schema) {
        Map<Descriptor, List<String>> layers = new LinkedHashMap<>();
        for (String argument : inherits) {
            Descriptor type = type(schema, INHERITS, argument.split("=", 2)[0]);
            if (layers.put(type, layersIn(argument)) != null) {
                throw new UsageFault(
                        INHERITS + " " + type.getName() + " is given twice; join its layers by commas, weakest first");
            }
        }
        return layers;
    }

    private static List<String> layersIn(String argument) {
        List<String> layers = Stream.of(
                        argument.substring(argument.indexOf('=') + 1).split(",", -1))
                .map(String::strip)
                .toList();
        if (argument.indexOf('=') < 1 || layers.contains("")) {
            throw new UsageFault(INHERITS + " " + argument
                    + " does not have the form TYPE=LAYERS; write it as in Host=/defaults,groups");
        }
        return layers;
    }

    List<Descriptor> deepTypes(Schema schema) {
        return deep.stream().map(name -> type(schema, DEEP, name)).toList();
    }

    /** Returns the containers that are chosen for some of the fields that name layers. */
    Map<FieldDescriptor, String> containers(Schema schema) {
        Map<FieldDescriptor, String> containers = new HashMap<>();
        for (String argument : references) {
            Matcher parts = Pattern.compile("([^=]+)[. ]([^=]+)=(.+)").matcher(argument);
            if (!parts.matches()) {
                throw new UsageFault(REFERS_TO + " " + argument
                        + " does not have the form TYPE.FIELD=PATH; write it as in Host.role=/roles");
            }
            Descriptor type = type(schema, REFERS_TO, parts.group(1));
            FieldDescriptor field = StoredFields.named(type, parts.group(2), true);
            if (field == null
                    || layers(schema).getOrDefault(type, List.of()).stream()
                            .noneMatch(layer -> field.equals(StoredFields.named(type, layer, true)))) {
                throw new UsageFault(REFERS_TO + " " + argument + ": " + INHERITS
                        + " has no such layer; give other references to init or schema");
            }
            containers.put(field, parts.group(3));
        }
        return containers;
    }

    private static Descriptor type(Schema schema, String option, String name) {
        List<Descriptor> all = new TypeFamilies(schema).nodeTypes();
        ChildPaths paths = new ChildPaths(schema);
        List<Descriptor> found = name.startsWith("/")
                ? Optional.ofNullable(paths.find(paths.nameOf(name.replace("*", "0")))).stream()
                        .map(PathDeclaration::type)
                        .toList()
                : all.stream()
                        .filter(type -> ("." + type.getFullName()).endsWith("." + name))
                        .toList();
        if (found.size() != 1) {
            throw new UsageFault(
                    option + ": " + name + " does not name one type of node; give the path of the nodes, or one of "
                            + all.stream().map(Descriptor::getFullName).collect(Collectors.joining(", ")));
        }
        return found.get(0);
    }
}
