/**
 * The commands that need the store itself, and those that run a server. Only they may use the library past the
 * service.
 */
@NullMarked
package io.revtree.cli.admin;

import org.jspecify.annotations.NullMarked;
