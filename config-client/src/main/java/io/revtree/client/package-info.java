/** A client for services that read their settings from a Revtree server. Start with {@link io.revtree.client.RevtreeClient}. */
@NullMarked
package io.revtree.client;

import org.jspecify.annotations.NullMarked;
