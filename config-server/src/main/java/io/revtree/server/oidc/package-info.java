/**
 * Logins by OpenID Connect: bearer tokens of trusted issuers, and the code flow of the page. Only this package uses Nimbus.
 *
 * <p>An issuer is an OpenID Connect provider. {@code Issuers} finds the issuer of a bearer token, and {@code TrustedIssuer.verify} checks
 * the token. {@code Published} caches the issuer's keys, and {@code IssuerCalls} keeps an issuer that hangs from blocking the server's
 * threads. For the web interface, {@code CodeFlow} logs a browser in and starts its {@code IssuerSession}.
 */
@NullMarked
package io.revtree.server.oidc;

import org.jspecify.annotations.NullMarked;
