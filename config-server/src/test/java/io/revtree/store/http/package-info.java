/** Tests of the client of a served store, which stand beside those of its server. */
@NullMarked
package io.revtree.store.http;

import org.jspecify.annotations.NullMarked;
