package io.revtree.protovalidate;

import io.revtree.spi.NodeRules;
import io.revtree.spi.RuleCompiler;
import java.util.Map;

/** The compiler that the tree finds with {@link java.util.ServiceLoader}. Programs do not call it. Thread-safe. */
public final class ProtovalidateCompiler implements RuleCompiler {

    /** Creates the compiler. */
    public ProtovalidateCompiler() {}

    @Override
    public Map<String, NodeRules> compile(Source schema) {
        return new Compilation(schema).nodeRules();
    }
}
