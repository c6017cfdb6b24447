/**
 * The {@code revtree} program. It translates command lines into requests to {@link io.revtree.service.TreeService},
 * and prints the answers. The rules for trees and commits are in config-core and config-service, not here.
 *
 * <p>A new command is a class in one of these packages, and a line in {@code Revtree}:
 *
 * <ul>
 *   <li>{@code read}, extending {@code ReadCommand}, if it prints a state or its history;
 *   <li>{@code write}, extending {@code WriteCommand}, if it makes a commit;
 *   <li>{@code refs}, extending {@code ServiceCommand}, if it changes tags or branches;
 *   <li>{@code admin}, extending {@code StoreCommand}, only if it needs the store itself.
 * </ul>
 *
 * <p>The first three work with {@code --store} and {@code --server} alike. {@code PackageOrderTest} lists all
 * packages.
 */
@NullMarked
package io.revtree.cli;

import org.jspecify.annotations.NullMarked;
