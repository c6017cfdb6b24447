/** Tests of the client, against real servers and stand-ins on this machine. */
@NullMarked
package io.revtree.cli.client;

import org.jspecify.annotations.NullMarked;
