/** The commands that give a tree its schema, with its ways to merge, rules, secrets and key. */
@NullMarked
package io.revtree.cli.admin.schema;

import org.jspecify.annotations.NullMarked;
