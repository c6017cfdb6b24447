/**
 * The resources of the HTTP API. Each method translates one request to a call of the
 * {@link io.revtree.service.TreeService}, and its result to JSON. Logic belongs to the service.
 */
@NullMarked
package io.revtree.server.resource;

import org.jspecify.annotations.NullMarked;
