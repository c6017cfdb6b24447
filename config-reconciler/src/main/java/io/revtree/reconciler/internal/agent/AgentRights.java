package io.revtree.reconciler.internal.agent;

/** The rights that an agent's caller needs for the input of a call. */
public interface AgentRights {

    /** Throws unless the call for a target may have a node or a container, with everything below it. */
    void requireRead(String target, String path);

    /** Throws unless the call for a target may have the plain secrets at a path, which may be that of the target. */
    void requireReveal(String target, String path);

    /** Throws unless the agent may read a layer of the nodes at a path, and for true reveal its secrets. */
    void requireLayer(String path, String layer, boolean reveals);
}
