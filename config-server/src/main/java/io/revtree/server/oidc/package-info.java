/** Logins by OpenID Connect: bearer tokens of trusted issuers, and the code flow of the page. Only this package uses Nimbus. */
@NullMarked
package io.revtree.server.oidc;

import org.jspecify.annotations.NullMarked;
