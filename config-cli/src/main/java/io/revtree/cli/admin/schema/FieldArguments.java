package io.revtree.cli.admin.schema;

import io.revtree.cli.terminal.UsageFault;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parser of arguments of the form {@code pkg.Message.field=value}. */
final class FieldArguments {

    private FieldArguments() {}

    /**
     * Returns the values by the full names of their fields.
     *
     * @param noun what a value is, for messages
     */
    static Map<String, String> parse(String option, String noun, List<String> arguments) {
        Map<String, String> byField = new LinkedHashMap<>();
        for (String argument : arguments) {
            String[] parts = argument.split("=", 2);
            if (parts.length < 2 || parts[0].lastIndexOf('.') < 1) {
                throw new UsageFault(option + " " + argument + " does not have the form pkg.Message.field=" + noun);
            }
            String other = byField.put(parts[0], parts[1]);
            if (other != null && !other.equals(parts[1])) {
                throw new UsageFault(option + " " + parts[0] + " is given with two " + noun + "s; give it once");
            }
        }
        return byField;
    }
}
