package io.revtree.reconciler.internal.agent;

/** The rights of an agent's caller at one moment. The methods must be quick. Must be thread-safe. */
public interface AgentRights {

    boolean drives(String target);

    /** Throws unless the call for a target may have a node or a container, with everything below it. */
    void requireRead(String target, String path);

    /** Throws unless the call for a target may have the plain secrets at a path, which may be that of the target. */
    void requireReveal(String target, String path);
}
