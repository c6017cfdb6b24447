package io.revtree.store;

/** A registration that stays in force until it is closed. Thread-safe. */
public interface RefSubscription extends AutoCloseable {

    /**
     * Ends the registration. No call to the listener begins after this method returned. If a call is running in another
     * thread, this method waits for it; a listener may close its own registration. Closing twice does nothing.
     */
    @Override
    void close();
}
