/** Notifications. There is no queue: each {@code EventSource} derives events from the records of the tree, and a receiver has a stored
 * position in each source. Start with {@code Notifier}, then read {@code ReceiverLoop} and {@code EventCursor}. */
@NullMarked
package io.revtree.service.notify;

import org.jspecify.annotations.NullMarked;
