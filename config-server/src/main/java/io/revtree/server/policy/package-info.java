/** The text of an access file, and its rules as a policy. The service enforces them. The file of receivers is read in the same way. */
@NullMarked
package io.revtree.server.policy;

import org.jspecify.annotations.NullMarked;
