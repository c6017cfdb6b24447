/** An application as users write it. Each release keeps the compiled classes, and later releases run them. */
@NullMarked
package io.revtree.spring.release.application;

import org.jspecify.annotations.NullMarked;
