package io.revtree.cli.infer;

import java.nio.file.Path;
import java.util.List;

/**
 * A directory or a file, which becomes a field of the root.
 *
 * @param source the directory or the file
 * @param name the name of the field
 * @param shape the shape of the nodes
 * @param isContainer whether there can be several nodes
 * @param key the members that are the key; none for a single node and for a list
 */
record InferredChild(Path source, String name, DataShape shape, boolean isContainer, List<String> key) {}
