/** The commands that begin, show and end a login at a server. A login uses the device flow of OAuth. */
@NullMarked
package io.revtree.cli.login;

import org.jspecify.annotations.NullMarked;
