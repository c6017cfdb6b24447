/**
 * The exceptions that only Revtree's own modules tell apart, as a server does for the member {@code reason} of its answers. Users catch
 * them as {@link io.revtree.ConfigException}, and classify them by {@link io.revtree.FaultKind}.
 */
@NullMarked
package io.revtree.internal.fault;

import org.jspecify.annotations.NullMarked;
