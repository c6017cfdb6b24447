/**
 * The {@code agent} command: a driver that fetches its calls from a server. Start with {@code AgentLoop}. The server decides which call is
 * made and when it is repeated; an agent decides only when to fall back.
 */
@NullMarked
package io.revtree.cli.agent;

import org.jspecify.annotations.NullMarked;
