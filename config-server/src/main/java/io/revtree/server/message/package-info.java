/** The messages of {@code tree.proto} as requests and answers of the service. This package knows no transport. */
@NullMarked
package io.revtree.server.message;

import org.jspecify.annotations.NullMarked;
