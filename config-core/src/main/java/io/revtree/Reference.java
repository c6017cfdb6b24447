package io.revtree;

/**
 * A value of a field with {@code refers_to}, which names a child of a container by its key. Immutable.
 *
 * @param path the absolute path of the node that has the value
 * @param field the {@link FieldPath} of the value in that node
 * @param target the absolute path of the child; it does not exist if the reference is an old violation
 */
public record Reference(String path, String field, String target) {}
