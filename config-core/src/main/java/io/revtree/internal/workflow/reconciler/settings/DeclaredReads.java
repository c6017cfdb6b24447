package io.revtree.internal.workflow.reconciler.settings;

import java.util.List;

/**
 * The reads that options give to every call of a program or an agent.
 *
 * @param paths the nodes and containers of {@code --read}
 * @param hasReferences whether a call also reads the nodes that its target refers to
 */
public record DeclaredReads(List<String> paths, boolean hasReferences) {}
