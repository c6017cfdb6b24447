package io.revtree.it.release;

import com.google.gson.JsonObject;
import java.io.IOException;

/** Client of one protocol of the server, which knows only what a release has recorded. */
interface Client extends AutoCloseable {

    /** Sends a request, and returns the whole answer as JSON. */
    JsonObject send(ScriptLine request) throws IOException, InterruptedException;

    @Override
    default void close() {}
}
