package io.revtree.protovalidate;

import io.revtree.spi.NodeRules.Breach;
import java.util.List;

/** A compiled rule, or several, on messages of one type. Thread-safe. */
@FunctionalInterface
interface CompiledRule {

    /** Adds the rules that a message breaks to {@code out}. */
    void run(Subject subject, List<Breach> out);
}
