package io.revtree.store.etcd;

import io.grpc.Deadline;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Request that is being sent, with its retries. Not thread-safe.
 *
 * <p>A write is sent to another server only if it has certainly not left this process, and to the same server again
 * only if etcd refused its token, which etcd checks before anything else. So it is carried out at most once. A read goes
 * on to other servers, or over other connections, until its time is over.
 */
final class Request<Q, A> {

    /** Effect of a request on the store. If the answer is lost, only the outcome of a write is unknown. */
    enum Kind {
        READ,
        WRITE
    }

    private static final Duration SHARE_MIN = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final MethodDescriptor<Q, A> method;
    private final Q request;
    private final Kind kind;
    private final Deadline deadline;
    private @Nullable Attempt<Q, A> underWay;

    /** Sends the request, unless a login is needed first. Then {@link #await} sends it. */
    Request(Cluster cluster, MethodDescriptor<Q, A> method, Q request, Kind kind) {
        this.cluster = cluster;
        this.method = method;
        this.request = request;
        this.kind = kind;
        this.deadline = Deadline.after(cluster.requestTimeout().toNanos(), TimeUnit.NANOSECONDS);
        EtcdLogin.Token known = cluster.knownToken();
        this.underWay = known == null ? null : send(known);
    }

    private Attempt<Q, A> send(EtcdLogin.Token token) {
        return Attempt.start(cluster.endpoint(), method, request, token, deadline);
    }

    /** Waits for the answer, at most until the deadline. */
    A await() {
        return kind == Kind.WRITE
                ? sendOnce(cluster.requestTimeout())
                : cluster.repeat(
                        Duration.ofNanos(Math.max(0, deadline.timeRemaining(TimeUnit.NANOSECONDS))),
                        remaining -> sendOnce(shareOf(remaining)));
    }

    /** Returns how long one member may take to answer a read. Another one may answer if it hangs. */
    private static Duration shareOf(Duration remaining) {
        Duration half = remaining.dividedBy(2);
        return half.compareTo(SHARE_MIN) > 0 ? half : SHARE_MIN;
    }

    /** Sends the request until one server has received it, and returns its answer. */
    private A sendOnce(Duration answerTimeout) {
        int attemptsLeft = cluster.connectAttemptsMax();
        boolean renewed = false;
        while (true) {
            Attempt<Q, A> attempt = underWay == null ? send(cluster.token(deadline)) : underWay;
            underWay = null;
            Attempt.Outcome<A> outcome = attempt.await(cluster.connectTimeout(), answerTimeout);
            cluster.learnFrom(outcome);
            A answer = outcome.answer();
            if (answer != null) {
                return answer;
            }
            if (!renewed && cluster.hasLogin() && EtcdFaults.isTokenRefused(outcome.status())) {
                renewed = true;
                cluster.discard(attempt.token());
                continue;
            }
            if (outcome.sent() || --attemptsLeft == 0 || deadline.isExpired() || cluster.isClosed()) {
                throw cluster.faultOf(outcome, kind);
            }
        }
    }
}
