package io.revtree.internal.history.watch;

import io.revtree.store.BlobId;

/** Next step of a {@link Delivery} for its listener. */
sealed interface DeliveryStep {

    /** Call the listener with an event, which moves it to a position. */
    record Call(FeedEvent event, FeedPosition reached) implements DeliveryStep {}

    /** Compute the changes of an entry, which are not kept, and call the listener if there are any. */
    record Compute(FeedEntry entry) implements DeliveryStep {}

    /** Call the listener with all changes up to a state at once. */
    record CatchUp(FeedEvent.State to) implements DeliveryStep {}

    /** Find the commits between the listener's position and the oldest one that the feed keeps. */
    record LoadOlder(FeedPosition end) implements DeliveryStep {}

    /** Find the commit after which the listener wants to start. */
    record FindStart(BlobId after) implements DeliveryStep {}
}
