/** The text of an access file, and its rules as a policy. The service enforces them. */
@NullMarked
package io.revtree.server.policy;

import org.jspecify.annotations.NullMarked;
