package io.revtree.cli.admin.access;

import io.revtree.Region.Extent;
import io.revtree.service.access.Allowed;
import java.util.Locale;

/** The rights that depend on the path alone: all but {@code extend}, {@code steer} and {@code drive}. */
enum Right {
    READ,
    WRITE,
    PROPOSE,
    REVEAL,
    APPROVE;

    /** Returns the key of this right in an access file. */
    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the share of a place that patterns give this right. */
    Extent granted(Allowed allowed) {
        return switch (this) {
            case READ -> allowed.read();
            case WRITE -> allowed.write();
            case PROPOSE -> allowed.propose();
            case REVEAL -> allowed.reveal();
            case APPROVE -> allowed.approve();
        };
    }

    /** Returns the share of a place at which the right is of use: nobody reveals or approves a node without reading it. */
    Extent usable(Allowed allowed) {
        return granted(allowed).compareTo(allowed.read()) <= 0 ? granted(allowed) : allowed.read();
    }
}
