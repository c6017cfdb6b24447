/** The ways to tell who sends a request: tokens, client certificates and the sessions of browsers. */
@NullMarked
package io.revtree.server.login;

import org.jspecify.annotations.NullMarked;
