/** The search for plain secrets: every door writes a marked text, also in requests that fail, and no output or file has it. */
@NullMarked
package io.revtree.leaks;

import org.jspecify.annotations.NullMarked;
