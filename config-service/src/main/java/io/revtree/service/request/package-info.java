/** The requests to the service, as data that knows no protocol, and the exception that refuses one. */
@NullMarked
package io.revtree.service.request;

import org.jspecify.annotations.NullMarked;
