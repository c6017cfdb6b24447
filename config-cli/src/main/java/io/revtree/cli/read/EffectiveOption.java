package io.revtree.cli.read;

import io.revtree.InvalidPathException;
import io.revtree.Schema;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.TreeState;
import io.revtree.service.text.Text;
import io.revtree.service.value.NodeValues;
import io.revtree.service.value.ValueFilter;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The option {@code --effective}, and the notes for users who may have forgotten it. */
public final class EffectiveOption {

    @Option(names = "--effective", description = "Include the values that nodes inherit from their layers.")
    private boolean isGiven;

    boolean isGiven() {
        return isGiven;
    }

    /** Returns the view of a state that the user has asked for. */
    TreeState of(TreeState own) {
        return isGiven ? own.effective() : own;
    }

    /** Notes that a node inherits a value that it does not set. */
    static void noteUnset(TreeState own, String path, String field, Consumer<String> note) {
        Schema schema = own.schema();
        if (schema.layers().isEmpty()
                || ValueFilter.inheritableFields(
                                List.of(field), List.of(own.place(path).type()), schema)
                        .isEmpty()
                || isSet(own, path, field)) {
            return;
        }
        // A look at a hidden layer would stand in the server's audit log as a refusal.
        boolean mayBeHidden = TreeState.isPartial(own.commit());
        if (mayBeHidden || isSet(own.effective(), path, field)) {
            note.accept(Text.plain(field) + (mayBeHidden ? " can be" : " is")
                    + " inherited, and only own values count here; add --effective");
        }
    }

    private static boolean isSet(TreeState state, String path, String field) {
        NestedValue node = NodeValues.of(state.schema(), state.get(path, 0));
        try {
            return node.at(NodeValues.path(field)).value() != null;
        } catch (InvalidPathException e) {
            return false; // a list lacks the element
        }
    }
}
