/** The tokens that the shell shows to servers: given ones, and saved logins, which their issuer renews. No command lives here. */
@NullMarked
package io.revtree.cli.credentials;

import org.jspecify.annotations.NullMarked;
