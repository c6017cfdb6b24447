/** Tests of the PostgreSQL store on real servers. */
@NullMarked
package io.revtree.it.postgres;

import org.jspecify.annotations.NullMarked;
