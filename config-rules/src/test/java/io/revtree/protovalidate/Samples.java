package io.revtree.protovalidate;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.revtree.ConfigRoot;
import io.revtree.RuleViolationException;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.store.KvStores;
import java.util.List;

/** Messages from their text, and the verdict of a tree on them. */
final class Samples {

    private Samples() {}

    static Message parse(Message prototype, String text) {
        Message.Builder builder = prototype.newBuilderForType();
        try {
            TextFormat.merge(text, builder);
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(e);
        }
        return builder.build();
    }

    static ConfigRoot treeWithRules(Message initial) {
        return ConfigRoot.builder(
                        KvStores.open("memory:"),
                        Schema.builder(initial).rules().build())
                .create(initial);
    }

    /** Returns the violations for which an action is refused; none if it is not. */
    static List<Violation> refusalOf(Runnable action) {
        try {
            action.run();
            return List.of();
        } catch (RuleViolationException e) {
            return e.violations();
        }
    }

    /** Returns the field and the rule of each violation for which a tree refuses a new root. */
    static List<String> brokenBy(ConfigRoot tree, Message root) {
        return refusalOf(() -> tree.replaceSubtree("/", root)).stream()
                .map(each -> each.field() + " " + each.rule())
                .toList();
    }
}
