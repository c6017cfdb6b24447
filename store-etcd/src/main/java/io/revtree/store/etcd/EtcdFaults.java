package io.revtree.store.etcd;

import io.grpc.Status;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.TlsSettings;
import io.revtree.store.UnknownOutcomeException;
import java.net.ConnectException;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Translates the statuses of etcd and gRPC into a {@link StoreException} that names the problem and the remedy.
 *
 * @param servers the servers, as the URL lists them
 * @param root the prefix of all keys of the tree
 */
record EtcdFaults(String servers, String root) {

    private static final String MAY_HAVE_LANDED = "; it may have landed or not, read to find out";

    private static final String FULL_REMEDY =
            "; restart etcd with a higher --quota-backend-bytes and run etcdctl alarm disarm, then"
                    + " free space with revtree prune, revtree gc, etcdctl compact and etcdctl defrag";

    static boolean isFull(Status status) {
        return textOf(status).contains("database space exceeded");
    }

    /** Returns the exception for a write that a full etcd is known to have refused. */
    static StoreUnavailableException full(String servers, UnknownOutcomeException answer) {
        return new StoreUnavailableException(
                "etcd at " + servers + " is full and refuses writes: " + textOf(Status.fromThrowable(answer))
                        + FULL_REMEDY,
                answer.getCause());
    }

    /** Returns whether a request was refused for its token. The server checks the token first, so nothing was done. */
    static boolean isTokenRefused(Status status) {
        String text = textOf(status);
        return text.contains("invalid auth token")
                || text.contains("revision of auth store is old")
                || text.contains("user name is empty");
    }

    static boolean isAuthenticationDisabled(Status status) {
        return textOf(status).contains("authentication is not enabled");
    }

    static boolean isLoginRefused(Status status) {
        return textOf(status).contains("authentication failed");
    }

    /** Returns whether the server gave no answer or cannot serve requests at present, so that another server may. */
    static boolean isUnavailable(Status status) {
        return status.getCode() == Status.Code.UNAVAILABLE || status.getCode() == Status.Code.DEADLINE_EXCEEDED;
    }

    StoreException closed() {
        return new StoreException("the store on etcd at " + servers + " is closed; open it again");
    }

    StoreException of(Attempt.Outcome<?> outcome, Request.Kind kind, boolean closed) {
        Status status = outcome.status();
        if (closed) {
            return kind == Request.Kind.WRITE && outcome.sent()
                    ? new UnknownOutcomeException("the store on etcd at " + servers
                            + " was closed while a write was under way" + MAY_HAVE_LANDED)
                    : closed();
        }
        if (!outcome.sent()) {
            return notSent(status);
        }
        String server = "etcd at " + outcome.endpoint();
        String remedy = permanentRemedy(status);
        if (remedy != null) {
            return new StoreException(server + " refused: " + textOf(status) + "; " + remedy, cause(status));
        }
        String text = textOf(status);
        if (text.contains("no leader") || text.contains("raft proposal dropped")) {
            return new StoreUnavailableException(
                    server + " has no leader: " + text
                            + "; make sure that a majority of the members run and can reach each other,"
                            + " then try again",
                    cause(status));
        }
        if (text.contains("too many requests")) {
            return new StoreUnavailableException(
                    server + " is overloaded: " + text + "; try again later", cause(status));
        }
        if (text.contains("not supported for learner") || text.contains("not capable")) {
            return new StoreUnavailableException(
                    server + " is not a full member yet: " + text + "; name the other members in the URL, too",
                    cause(status));
        }
        return unanswered(server, status, kind);
    }

    private StoreException unanswered(String server, Status status, Request.Kind kind) {
        String text = textOf(status);
        boolean timedOut = status.getCode() == Status.Code.DEADLINE_EXCEEDED;
        String problem = timedOut ? server + " did not answer in time" : server + ": " + text;
        if (isFull(status)) {
            // etcd gives this answer to writes that it refused, but also to the last write that it carried out.
            problem += FULL_REMEDY;
        } else if (timedOut) {
            problem += "; check that a majority of the members run and that their disks are fast enough, or raise"
                    + " requestTimeout";
        }
        return kind == Request.Kind.WRITE
                ? new UnknownOutcomeException("a write was sent to " + problem + MAY_HAVE_LANDED, cause(status))
                : new StoreUnavailableException(problem + "; try again", cause(status));
    }

    private StoreException notSent(Status status) {
        String text = textOf(status);
        Throwable cause = status.getCause();
        if (cause != null && isTlsFault(cause) && !TlsSettings.isCutOff(cause)) {
            return new StoreException(
                    "no TLS connection to etcd at " + servers + ": " + text
                            + "; check that the option ca names the authority of the server's certificate, that the"
                            + " certificate contains the host, and, if the server requires a client certificate, the"
                            + " options cert and key",
                    cause);
        }
        ConnectException noConnection = new ConnectException(text);
        noConnection.initCause(cause);
        return new StoreUnavailableException(
                "etcd at " + servers + " cannot be reached: " + text
                        + "; check that it runs, host and port, and whether it uses TLS (etcds://) or not (etcd://)",
                noConnection);
    }

    /** Returns the remedy if a retry cannot help, otherwise null. */
    private @Nullable String permanentRemedy(Status status) {
        String text = textOf(status);
        if (text.contains("permission denied")) {
            return "grant the user's role the keys below the prefix: etcdctl role grant-permission ROLE --prefix=true"
                    + " readwrite '" + root + "'";
        }
        if (text.contains("authentication failed")) {
            return "check user and password in the URL";
        }
        if (text.contains("user name is empty")) {
            return "it requires a user: write etcd://USER:${env:PASSWORD}@host:2379/prefix";
        }
        if (isTokenRefused(status)) {
            return "check that the members have the same --auth-token and that their clocks agree";
        }
        if (text.contains("request is too large") || text.contains("received message larger than max")) {
            return "start it with --max-request-bytes=1572864 (the default) or more";
        }
        if (text.contains("too many operations")) {
            return "start it with --max-txn-ops=128 (the default) or more";
        }
        if (text.contains("corrupt cluster")) {
            return "its members no longer agree; restore it from a snapshot";
        }
        return switch (status.getCode()) {
            case UNIMPLEMENTED -> "it is not an etcd server, or is older than 3.4";
            case INVALID_ARGUMENT, FAILED_PRECONDITION, PERMISSION_DENIED, UNAUTHENTICATED, NOT_FOUND ->
                "see the server's log for details";
            default -> null;
        };
    }

    /** Returns the first line of a status's description, and the message of its root cause if that says more. */
    static String textOf(Status status) {
        String all = status.getDescription() == null ? status.getCode().name() : status.getDescription();
        String text = all.lines().findFirst().orElse(""); // the lines after it describe gRPC's pipelines
        Throwable rootCause = rootOf(status);
        String rootMessage = rootCause == null ? null : rootCause.getMessage();
        return rootMessage == null || text.contains(rootMessage) ? text : text + ": " + rootMessage;
    }

    private static @Nullable Throwable rootOf(Status status) {
        Throwable rootCause = status.getCause();
        while (rootCause != null && rootCause.getCause() != null) {
            rootCause = rootCause.getCause();
        }
        return rootCause;
    }

    private static boolean isTlsFault(@Nullable Throwable cause) {
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof SSLException || each instanceof GeneralSecurityException) {
                return true;
            }
        }
        return false;
    }

    private static Throwable cause(Status status) {
        return status.asRuntimeException();
    }
}
