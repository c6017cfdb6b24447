/** The compilation of .proto files with protoc, and the writing of a schema as such files. */
@NullMarked
package io.revtree.cli.proto;

import org.jspecify.annotations.NullMarked;
