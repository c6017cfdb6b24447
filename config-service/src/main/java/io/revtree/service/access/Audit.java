package io.revtree.service.access;

import java.util.Map;

/** The record of what one caller does with rights. The server adds who that is, and from where. Must be thread-safe. */
@FunctionalInterface
public interface Audit {

    /** The audit of a program that has the store itself. */
    Audit NONE = (event, details) -> {};

    /**
     * Records an event.
     *
     * @param event a word such as {@code reveal}, {@code approval} or {@code override}
     * @param details texts and numbers by their names; never a value of the tree
     */
    void record(String event, Map<String, Object> details);
}
