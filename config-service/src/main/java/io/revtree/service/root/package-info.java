/** The service on a {@link io.revtree.ConfigRoot}: the one place where a request is carried out. */
@NullMarked
package io.revtree.service.root;

import org.jspecify.annotations.NullMarked;
