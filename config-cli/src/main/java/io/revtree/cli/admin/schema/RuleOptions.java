package io.revtree.cli.admin.schema;

import io.revtree.Schema;
import io.revtree.cli.terminal.UsageFault;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options of {@code init} and {@code schema} that declare rules. They override annotations. */
final class RuleOptions {

    @Option(
            names = "--rules",
            description = "Refuse commits that violate the buf.validate or validate.rules annotations of the files."
                    + " Needs format version 2.")
    private boolean on;

    @Option(
            names = "--no-rules",
            description = "Switch rules off, and remove references and unique fields, whatever the files say.")
    private boolean off;

    @Option(
            names = "--refers-to",
            paramLabel = "FIELD=PATH",
            description = "Require that a field's values are keys of a container: pkg.Message.field=/profiles."
                    + " Switches rules on. An empty PATH removes the rule.")
    private List<String> references = List.of();

    @Option(
            names = "--unique",
            paramLabel = "FIELD",
            description = "Require that a field's value is unique among the children of a container:"
                    + " pkg.Message.field. Switches rules on.")
    private List<String> unique = List.of();

    @Option(names = "--no-unique", paramLabel = "FIELD", description = "Remove the rule that a field is unique.")
    private List<String> notUnique = List.of();

    /** Returns whether any of the options is given. */
    boolean isGiven() {
        return on || off || !references.isEmpty() || !unique.isEmpty() || !notUnique.isEmpty();
    }

    /** Refuses options that contradict each other or have the wrong form. */
    void check() {
        boolean refers = !pathsByField().values().stream().allMatch(String::isEmpty);
        if (off && (on || refers || !unique.isEmpty())) {
            throw new UsageFault("--no-rules contradicts --rules, --refers-to and --unique; give it alone");
        }
        if (!Collections.disjoint(unique, notUnique)) {
            throw new UsageFault("--unique and --no-unique name the same field; give one of them");
        }
    }

    /** Declares what the options say. */
    void addTo(Schema.Builder schema) {
        if (on || off) {
            schema.rules(on);
        }
        pathsByField().forEach(schema::refersTo);
        unique.forEach(schema::unique);
        notUnique.forEach(field -> schema.unique(field, false));
    }

    /** Returns whether the options switch rules off. */
    boolean isOff() {
        return off;
    }

    private Map<String, String> pathsByField() {
        return FieldArguments.parse("--refers-to", "path", references);
    }
}
