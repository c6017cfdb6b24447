/** The client of a Revtree server as a bean of Spring Boot. */
@NullMarked
package io.revtree.client.spring;

import org.jspecify.annotations.NullMarked;
