package io.revtree.scenarios;

import com.google.gson.JsonObject;

/** A door that also takes the requests which the shell has in no such form. */
interface ApiDoor extends Door {

    /** Sends a write, and returns its whole answer. */
    JsonObject answer(Write write);

    /**
     * Sends a request whose parameters have the same names in both protocols. Members of the answer that are zero may be absent.
     *
     * @param route the HTTP method and the path
     * @param parameters JSON in which names and simple texts need no quotes
     */
    JsonObject ask(String rpc, String route, String parameters);

    /**
     * Plans or applies a folder, and returns the members of the report together with those of the outcome and its commit.
     *
     * @param rpc Plan or Apply
     * @param type the type of each file
     */
    JsonObject sendFolder(String rpc, JsonObject folder, String type, String parameters);
}
