/**
 * The {@code reconcile} command: a reconciler whose driver is a program of the user. Retries, leases and records are those of
 * {@code config-reconciler}; this package only starts, feeds and kills processes.
 */
@NullMarked
package io.revtree.cli.admin.reconcile;

import org.jspecify.annotations.NullMarked;
