/**
 * JSON of messages, for all that shows or reads them: the command line, JSON patches, servers. Start with {@link
 * io.revtree.internal.proto.json.JsonCodec}. The package knows messages and their types, but not trees.
 */
@NullMarked
package io.revtree.internal.proto.json;

import org.jspecify.annotations.NullMarked;
