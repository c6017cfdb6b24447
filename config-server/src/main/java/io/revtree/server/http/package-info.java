/** Requests, answers and faults in the terms of the HTTP API. This package knows no single resource. */
@NullMarked
package io.revtree.server.http;

import org.jspecify.annotations.NullMarked;
