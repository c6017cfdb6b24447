/** The reconcilers that a server runs for agents, without HTTP. Not part of the API. Start at {@code AgentDispatcher}. */
@NullMarked
package io.revtree.reconciler.internal.agent;

import org.jspecify.annotations.NullMarked;
