/** Proposals: who sees, approves and lands one, and the branches that are made for them. Core keeps their records. */
@NullMarked
package io.revtree.service.review;

import org.jspecify.annotations.NullMarked;
