/** The requests that every front end translates to, and their answers. */
@NullMarked
package io.revtree.service;

import org.jspecify.annotations.NullMarked;
