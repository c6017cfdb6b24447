package io.revtree.store.redis;

import io.revtree.store.TlsSettings;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when commands have no replies: they were not sent, or the replies were lost, or the server refused the
 * connection.
 */
final class RequestFailedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String server;
    private final boolean sent;
    private final transient @Nullable ErrorReply refusal;

    private RequestFailedException(
            String server, boolean sent, @Nullable ErrorReply refusal, @Nullable Throwable cause) {
        super(server + (sent ? ": no answer" : ": not sent"), cause);
        this.server = server;
        this.sent = sent;
        this.refusal = refusal;
    }

    /** Returns the exception for commands of which no byte was sent. */
    static RequestFailedException notSent(String server, @Nullable Throwable cause) {
        return new RequestFailedException(server, false, null, cause);
    }

    /** Returns the exception for commands that the server may have carried out, or may still carry out. */
    static RequestFailedException lostAnswer(String server, @Nullable Throwable cause) {
        return new RequestFailedException(server, true, null, cause);
    }

    /**
     * Returns the exception for a server that refused the user, the password or the database. It has no cause, because
     * the text of the cause may contain the user.
     */
    static RequestFailedException refused(String server, ErrorReply refusal) {
        return new RequestFailedException(server, false, refusal, null);
    }

    String server() {
        return server;
    }

    /** Returns whether the server may have received the commands. */
    boolean sent() {
        return sent;
    }

    /** Returns the error reply of a server that refused the connection, otherwise null. */
    @Nullable
    ErrorReply refusal() {
        return refusal;
    }

    /** Returns whether a TLS handshake failed for a reason that does not pass by itself. */
    boolean isTlsFailure() {
        return hasCause(SSLException.class) && !TlsSettings.isCutOff(this);
    }

    /** Returns whether the server's certificate is not trusted, or has another name. */
    boolean isCertificateRefused() {
        return hasCause(CertificateException.class);
    }

    private boolean hasCause(Class<? extends Exception> type) {
        Throwable cause = getCause();
        while (cause != null && !type.isInstance(cause)) {
            cause = cause.getCause();
        }
        return cause != null;
    }

    /** Returns the message of the deepest cause that has one. */
    @SuppressWarnings("ReferenceEquality") // stops at an exception that is its own cause
    String reason() {
        String reason = null;
        Throwable last = null;
        for (Throwable t = getCause(); t != null && t != last; t = t.getCause()) {
            reason = t.getMessage() == null ? reason : t.getMessage();
            last = t;
        }
        return reason == null ? "the connection was closed" : reason;
    }
}
