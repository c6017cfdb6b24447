package io.revtree;

import io.revtree.internal.check.gate.RulesBySchema;
import io.revtree.internal.check.rules.UniqueValue;
import io.revtree.internal.commit.repository.ProgramClasses;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The view of a tree that may not be in the store, such as that of a proposed commit. Thread-safe. */
final class TreeView extends AbstractConfigView {

    private final Tree tree;
    private final BlobId schema;
    private final RulesBySchema rules;
    private final Supplier<Tree> stored;
    private final ProgramClasses classes;

    /** @param stored returns a similar tree that is in the store */
    TreeView(Tree tree, BlobId schema, RulesBySchema rules, Supplier<Tree> stored, ProgramClasses classes) {
        this.tree = tree;
        this.schema = schema;
        this.rules = rules;
        this.stored = stored;
        this.classes = classes;
    }

    @Override
    Tree tree() {
        return tree;
    }

    @Override
    NodeType programTypes(NodeType own) {
        return classes.types(own);
    }

    @Override
    @Nullable
    ConfigPath lookUp(Tree same, UniqueValue wanted) {
        return rules.lookUp(wanted, schema, same, stored.get());
    }
}
