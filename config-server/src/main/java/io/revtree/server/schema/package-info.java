/** The route {@code /v1/schema}: the files of a tree's schema, and the description of a place for forms and tables. */
@NullMarked
package io.revtree.server.schema;

import org.jspecify.annotations.NullMarked;
