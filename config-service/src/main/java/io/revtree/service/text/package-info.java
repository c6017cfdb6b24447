/** Nodes in the JSON and YAML files of users: their encodings, their formats, and errors that name file and line. */
@NullMarked
package io.revtree.service.text;

import org.jspecify.annotations.NullMarked;
