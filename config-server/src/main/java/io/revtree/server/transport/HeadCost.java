package io.revtree.server.transport;

import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.server.Request;

/** Estimate of the heap that the URL, the parameters and the headers of a request take until it ends. */
final class HeadCost {

    /** The URL is kept as it was sent, in its parts, and decoded. */
    private static final int PER_URL_CHARACTER = 4;

    private static final int PER_PARAMETER = 200;
    private static final int PER_HEADER = 100;

    private HeadCost() {}

    /** Returns the estimate in bytes. */
    static int of(Request request) {
        String url = String.valueOf(request.getHttpURI().getPathQuery());
        int cost = url.length() * PER_URL_CHARACTER;
        for (int at = url.indexOf('&'); at >= 0; at = url.indexOf('&', at + 1)) {
            cost += PER_PARAMETER;
        }
        for (HttpField header : request.getHeaders()) {
            cost += PER_HEADER
                    + header.getName().length()
                    + String.valueOf(header.getValue()).length();
        }
        return cost;
    }
}
