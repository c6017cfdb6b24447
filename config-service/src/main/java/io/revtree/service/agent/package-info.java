/** The calls and reports of agents, under their callers' rights. */
@NullMarked
package io.revtree.service.agent;

import org.jspecify.annotations.NullMarked;
