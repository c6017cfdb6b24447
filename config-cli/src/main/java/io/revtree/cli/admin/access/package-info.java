/** The command that checks an access file, and explains its decisions with the logic of the server. */
@NullMarked
package io.revtree.cli.admin.access;

import org.jspecify.annotations.NullMarked;
