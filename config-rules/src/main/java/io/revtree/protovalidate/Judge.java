package io.revtree.protovalidate;

import io.revtree.spi.NodeRules.Breach;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** The compiled rules on the value of one field. Thread-safe. */
@FunctionalInterface
interface Judge {

    /** Returns the rules that a value breaks. */
    List<Breach> judge(Object value, LazyFieldPath place, AtomicLong spareSteps);
}
