package io.revtree.cli.admin.schema;

import io.revtree.Schema;
import io.revtree.cli.terminal.UsageFault;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options of {@code init}, {@code schema} and {@code migrate} that declare inheritance. They override annotations. */
final class LayerOptions {

    @Option(
            names = "--inherits",
            paramLabel = "TYPE=LAYERS",
            description =
                    "Let nodes inherit the values of their layers, weakest first: pkg.Host=/defaults,role,groups,.. names a node,"
                            + " two fields with refers_to, and the parent node. An empty list of LAYERS ends the inheritance.")
    private List<String> inherits = List.of();

    @Option(
            names = "--inherit-deep",
            paramLabel = "TYPE",
            description = "Merge the messages, maps and free JSON of a type's layers. Lists never merge.")
    private List<String> deep = List.of();

    @Option(
            names = "--no-inherit-deep",
            paramLabel = "TYPE",
            description = "Take each field whole from the strongest layer that sets it.")
    private List<String> notDeep = List.of();

    boolean isGiven() {
        return !inherits.isEmpty() || !deep.isEmpty() || !notDeep.isEmpty();
    }

    /** Refuses options that contradict each other or have the wrong form. */
    void check() {
        Map<String, String> _ = layersByType();
        if (!Collections.disjoint(deep, notDeep)) {
            throw new UsageFault("--inherit-deep and --no-inherit-deep name the same type; give one of them");
        }
    }

    /** Declares what the options say. */
    void addTo(Schema.Builder schema) {
        layersByType().forEach(schema::inherits);
        deep.forEach(type -> schema.inheritDeep(type, true));
        notDeep.forEach(type -> schema.inheritDeep(type, false));
    }

    private Map<String, String> layersByType() {
        Map<String, String> byType = new LinkedHashMap<>();
        for (String argument : inherits) {
            String[] parts = argument.split("=", 2);
            if (parts.length < 2 || parts[0].isEmpty()) {
                throw new UsageFault("--inherits " + argument + " does not have the form pkg.Message=LAYER,LAYER");
            } else if (byType.put(parts[0], parts[1]) != null) {
                throw new UsageFault(
                        "--inherits " + parts[0] + " is given twice; join its layers by commas, weakest first");
            }
        }
        return byType;
    }
}
