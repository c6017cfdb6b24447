package io.revtree.store.consul;

import io.revtree.store.HostPort;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.TlsSettings;
import io.revtree.store.UnknownOutcomeException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** The exceptions for error responses of Consul and for requests without a response. Each says what to do. */
final class ConsulFaults {

    static final int NOT_FOUND = 404;
    static final int CONFLICT = 409;
    static final int TOO_MANY_REQUESTS = 429;

    /** The longest part of an error's text that is read. */
    static final int TEXT_BYTES_MAX = 4096;

    static final int FORBIDDEN = 403;
    private static final int TOO_LARGE = 413;
    private static final int SHOWN_MAX = 300;

    private ConsulFaults() {}

    /**
     * Returns whether a response says that a write was not applied. Consul answers "No cluster leader" only if no leader has received
     * the write, and "node is not the leader" only before the write is in the log. Afterwards, it answers "leadership lost".
     */
    static boolean isNotApplied(int code, String text) {
        return code == TOO_MANY_REQUESTS
                || text.contains("No cluster leader")
                || text.contains("node is not the leader")
                || text.contains("rate limit exceeded");
    }

    static StoreException refused(HostPort server, int code, String text, boolean write, String prefix) {
        String said = said(server, code, text);
        if (isNotApplied(code, text)) {
            return new StoreUnavailableException(said + "; this request was not applied, try again"
                    + (code == TOO_MANY_REQUESTS || text.contains("rate limit")
                            ? ", or raise the limits of the server"
                            : " when its servers have elected one (consul operator raft list-peers)"));
        }
        if (code == FORBIDDEN || isDenied(text)) {
            return new StoreException(said + "; the option token must name a token with a policy that says "
                    + rules(prefix) + ", or \"list\" to read only");
        }
        if (code == TOO_LARGE) {
            return new StoreException(
                    said + "; set limits.kv_max_value_size and limits.txn_max_req_len of the server to 524288 at least,"
                            + " and let no proxy before it allow less");
        }
        if (text.contains("No path to datacenter")) {
            return new StoreException(said + "; correct the option dc, or leave it out for the server's own");
        }
        if (text.contains("invalid key")) {
            return new StoreException(said
                    + "; release 0.1 created this tree, with keys that this version of Consul refuses. Set"
                    + " disable_http_unprintable_char_filter = true on the agents of Consul 1.21, or"
                    + " disable_kv_key_validation = true on those of newer versions. Then make a copy with revtree copy,"
                    + " which has keys that every version accepts");
        }
        if (code < 500) {
            return new StoreException(said
                    + "; check that the URL names the HTTP port of a Consul agent (8500 usually), and consuls:"
                    + " for TLS");
        }
        return write
                ? new UnknownOutcomeException(said + "; the write may have landed or not")
                : new StoreUnavailableException(said + "; try again, and look into the log of the server if it lasts");
    }

    /** Returns the policy for a tree: two rules if its prefix is encoded, since the two layouts encode it differently. */
    private static String rules(String prefix) {
        return Stream.of(ConsulKeys.of(prefix), ConsulKeys.ofRelease01(prefix))
                .map(keys -> "key_prefix \"" + keys.root() + "\" { policy = \"write\" }")
                .distinct()
                .collect(Collectors.joining(" and "));
    }

    static boolean isUnknownToken(String text) {
        return text.contains("ACL not found");
    }

    /**
     * Returns the exception for an unknown token that was accepted before. The fault lasts only until the URL's source
     * has the new token and all servers know it.
     */
    static StoreException replacedToken(HostPort server, String text) {
        return new StoreUnavailableException(said(server, FORBIDDEN, text)
                + "; it accepted the token before, so if the token was replaced, the option token must name the new one, best as"
                + " ${file:PATH}, which is read for each request");
    }

    /** Returns whether a token lacks a right. For a transaction, Consul reports this with the status of a failed comparison. */
    static boolean isDenied(String text) {
        return text.contains("Permission denied") || text.contains("ACL not found");
    }

    /**
     * Returns the exception for a request without a response.
     *
     * @param reached whether a server has answered before; a fault of TLS then lasts only until both sides have the renewed files
     */
    static StoreException none(FailedRequest failed, boolean write, boolean reached) {
        String server = "Consul at " + failed.server();
        IOException why = failed.why();
        if (failed.sent()) {
            String what = why instanceof SocketTimeoutException
                    ? server + " did not answer in time; see the option requestTimeout and how busy the server is"
                    : server + " was lost while it was asked: " + why.getMessage();
            return write
                    ? new UnknownOutcomeException(what + "; the write may have landed or not", failed)
                    : new StoreUnavailableException(what, failed);
        }
        if (why instanceof SSLException && !TlsSettings.isCutOff(why)) {
            String what = server + " and this client find no common ground in TLS: " + why.getMessage()
                    + "; the option ca names the file of its authority, cert and key the client's own";
            return reached
                    ? new StoreUnavailableException(what + " (this store was accepted before)", failed)
                    : new StoreException(what, failed);
        }
        String cannot = server + " cannot be reached: ";
        if (why instanceof UnknownHostException) {
            return new StoreUnavailableException(cannot + "no such host is known; check its name", failed);
        }
        if (why instanceof ConnectException) {
            return new StoreUnavailableException(
                    cannot + why.getMessage() + "; start it, or correct host and port in the URL", failed);
        }
        return new StoreUnavailableException(
                cannot + why.getMessage() + "; check the network, see the option connectTimeout", failed);
    }

    private static String said(HostPort server, int code, String text) {
        String line = text.strip();
        String shown = line.length() > SHOWN_MAX ? line.substring(0, SHOWN_MAX) + "..." : line;
        return "Consul at " + server + " answers " + code + (shown.isEmpty() ? "" : ": " + shown);
    }
}
