/** The warnings about writes, for every front end. Start reading at {@code Advisors}. */
@NullMarked
package io.revtree.service.advice;

import org.jspecify.annotations.NullMarked;
