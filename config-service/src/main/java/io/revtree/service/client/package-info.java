/**
 * The client behind {@code --server}: the service over the public HTTP API. Start at
 * {@link io.revtree.service.client.ServerClient}. It uses no class of a store's engine, of the server or of the commands.
 */
@NullMarked
package io.revtree.service.client;

import org.jspecify.annotations.NullMarked;
