/** A configuration tree as beans of Spring Boot. */
@NullMarked
package io.revtree.spring;

import org.jspecify.annotations.NullMarked;
