package io.revtree.cli.infer;

import java.nio.file.Path;
import java.util.List;

/**
 * A directory or a file, with the child field that takes it.
 *
 * @param source the directory or the file
 * @param name the path of the field, without the leading slash and with {@code *} for keys; empty for the root
 * @param shape the shape of the nodes
 * @param isContainer whether there can be several nodes
 * @param key the members that are the key; none for a single node and for a list
 */
record InferredChild(Path source, String name, DataShape shape, boolean isContainer, List<String> key) {}
