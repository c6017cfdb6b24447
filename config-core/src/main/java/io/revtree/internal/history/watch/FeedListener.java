package io.revtree.internal.history.watch;

/** A listener that may need to read the store before it can pass an event on. An outage then delays the event, and does not lose it. */
@FunctionalInterface
public interface FeedListener {

    /**
     * Returns the call of the user's listener.
     *
     * @throws io.revtree.store.StoreException to be asked again later
     */
    Runnable prepare(FeedEvent event);
}
