/** The commands that begin and end a login at a server, by the device flow of OAuth. */
@NullMarked
package io.revtree.cli.login;

import org.jspecify.annotations.NullMarked;
