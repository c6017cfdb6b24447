/** The newest values of single nodes, for the readers of config-client. */
@NullMarked
package io.revtree.service.live;

import org.jspecify.annotations.NullMarked;
