package io.revtree.cli.admin.schema;

import io.revtree.Schema;
import io.revtree.cli.terminal.UsageFault;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options of {@code init} and {@code schema} that set how a tree merges. They override annotations. */
final class MergeOptions {

    @Option(
            names = "--deep-merge",
            description = "Merge lists of messages by element, and an Any like a sub-message. Needs format version 2.")
    private boolean on;

    @Option(names = "--no-deep-merge", description = "Switch deep merges off, whatever the files say.")
    private boolean off;

    @Option(
            names = "--merge-key",
            paramLabel = "FIELD=KEY",
            description = "Align the elements of a list by a field in deep merges: pkg.Message.field=name. An empty KEY"
                    + " removes the key.")
    private List<String> keys = List.of();

    /** Returns whether any of the options is given. */
    boolean isGiven() {
        return on || off || !keys.isEmpty();
    }

    /** Refuses options that contradict each other or have the wrong form. */
    void check() {
        if (on && off) {
            throw new UsageFault("--deep-merge and --no-deep-merge contradict each other; give one of them");
        }
        Map<String, String> _ = keysByList();
    }

    /** Declares what the options say. */
    void addTo(Schema.Builder schema) {
        if (on || off) {
            schema.deepMerge(on);
        }
        keysByList().forEach(schema::mergeKey);
    }

    private Map<String, String> keysByList() {
        return FieldArguments.parse("--merge-key", "key", keys);
    }
}
