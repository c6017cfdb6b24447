/** Values as people write them: the syntax {@code FIELD=VALUE} of edits and searches, and the keys of children. Reads no tree. */
@NullMarked
package io.revtree.service.value;

import org.jspecify.annotations.NullMarked;
