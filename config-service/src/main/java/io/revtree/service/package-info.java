/**
 * The service: everything that a front end can ask of a tree. Start at {@link io.revtree.service.TreeService}. This
 * package has the interfaces and their answers, and no logic. Its types serve Revtree's own front ends, and can change with
 * any release.
 */
@NullMarked
package io.revtree.service;

import org.jspecify.annotations.NullMarked;
