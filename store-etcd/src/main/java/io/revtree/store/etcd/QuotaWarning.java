package io.revtree.store.etcd;

import io.revtree.store.HostPort;
import io.revtree.store.TlsSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a warning while etcd's database nears its quota, because a full one cannot even be pruned. The figures come from the path
 * {@code /metrics} of the client port: the gRPC API of etcd 3.4 and 3.5 does not tell the quota. Thread-safe.
 */
final class QuotaWarning {

    private static final Logger LOG = LoggerFactory.getLogger(QuotaWarning.class);

    private static final double SHARE_MAX = 0.8;
    private static final long CHECK_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long REPEAT_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int METRICS_BYTES_MAX = 4 << 20;

    private final List<HostPort> members;
    private final @Nullable TlsSettings tls;
    private final AtomicLong dueNanos = new AtomicLong(System.nanoTime() + CHECK_NANOS);

    QuotaWarning(List<HostPort> members, @Nullable TlsSettings tls) {
        this.members = members;
        this.tls = tls;
    }

    /** Begins a check in the background, at most once a minute. */
    void checkIfDue() {
        long due = dueNanos.get();
        long now = System.nanoTime();
        if (now - due >= 0 && dueNanos.compareAndSet(due, now + CHECK_NANOS)) {
            Thread thread = new Thread(() -> find().ifPresent(this::warn), "revtree-etcd-quota");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void warn(String warning) {
        dueNanos.set(System.nanoTime() + REPEAT_NANOS);
        LOG.warn(warning);
    }

    /** Returns the warning for the first member that is nearly full. One full member stops the writes of all. */
    Optional<String> find() {
        for (HostPort member : members) {
            try {
                String metrics = metrics(member);
                double size = value(metrics, "etcd_mvcc_db_total_size_in_bytes");
                double quota = value(metrics, "etcd_server_quota_backend_bytes");
                if (quota > 0 && size >= SHARE_MAX * quota) {
                    return Optional.of(
                            "etcd at " + member + " uses " + Math.round(100 * size / quota) + " % of its quota of "
                                    + Math.round(quota)
                                    + " bytes, and refuses all writes when it is full; free space with revtree prune,"
                                    + " revtree gc, etcdctl compact and etcdctl defrag, or raise --quota-backend-bytes");
                }
            } catch (IOException | RuntimeException e) {
                LOG.debug("etcd at {} does not tell its quota", member, e);
            }
        }
        return Optional.empty();
    }

    private String metrics(HostPort member) throws IOException {
        URI uri = URI.create((tls == null ? "http://" : "https://") + member + "/metrics");
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
        if (tls != null) {
            ((HttpsURLConnection) connection).setSSLSocketFactory(tls.context().getSocketFactory());
        }
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setRequestProperty("Connection", "close");
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readNBytes(METRICS_BYTES_MAX), StandardCharsets.UTF_8);
        } finally {
            connection.disconnect();
        }
    }

    private static double value(String metrics, String name) {
        Matcher line = Pattern.compile("(?m)^" + name + " (\\S+)$").matcher(metrics);
        return line.find() ? Double.parseDouble(line.group(1)) : Double.NaN;
    }
}
