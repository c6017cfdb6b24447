/** The printing of advice, and the option that makes it a refusal. */
@NullMarked
package io.revtree.cli.advice;

import org.jspecify.annotations.NullMarked;
