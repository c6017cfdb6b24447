package io.revtree.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;
import io.revtree.store.StoreMoment;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.cassandra.ClockComparison.Reading;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Clock for the timestamps of writes, checked against the clocks of the servers. It also provides the store's moments.
 *
 * <p>The client that writes a blob sets its timestamp, so writes of two machines are ordered only as well as their
 * clocks agree. The rule is that no client's clock differs from those of most servers by more than the allowed skew; see
 * {@link ClockComparison}. The rule is checked at opening, and before a write if the last check is more than
 * {@value #CHECK_SECONDS} s old.
 *
 * <p>A moment is the time of the slowest clock, of the servers and of this machine, minus the skew, minus
 * {@value #MARGIN_SECONDS} s for the inaccuracy of a check. So every write that begins after a moment was returned has
 * a later timestamp than the moment, even if the writer's clock is as slow as allowed and the clock of the process that
 * asked for the moment is as fast as allowed.
 *
 * <p>If this machine's clock is set back between two checks, timestamps continue without a step back. Thread-safe.
 */
final class WriteClock {

    private static final int CHECK_SECONDS = 30;
    private static final int MARGIN_SECONDS = 1;
    private static final int ROUNDS_MAX = 3;
    private static final long MARGIN_MICROS = MARGIN_SECONDS * 1_000_000L;
    private static final long CHECK_NANOS = CHECK_SECONDS * 1_000_000_000L;
    private static final Duration ANSWER_WAIT = Duration.ofSeconds(2);

    /** Reads the system clock. {@code now()} would not: it never goes back, so it is ahead after a clock was set back. */
    private static final String READ_CLOCK = "SELECT currentTimestamp() FROM system.local";

    private static final Logger LOG = LoggerFactory.getLogger(WriteClock.class);

    private final CqlSession session;
    private final CassandraRequests requests;
    private final InstantSource clock;
    private final Duration skew;
    private final CassandraFaults faults;

    private volatile Anchor anchor = new Anchor(0, 0); // written under this
    private volatile long checkedNanos; // written under this
    private long lastMoment = Long.MIN_VALUE; // guarded by this
    private Set<String> oddServers = Set.of(); // guarded by this

    /**
     * Creates the clock and checks it for the first time.
     *
     * @throws StoreUnavailableException if this machine's clock differs too much from those of most servers, or too few
     *     servers return their time
     */
    WriteClock(
            CqlSession session,
            CassandraRequests requests,
            InstantSource clock,
            Duration skew,
            CassandraFaults faults) {
        this.session = session;
        this.requests = requests;
        this.clock = clock;
        this.skew = skew;
        this.faults = faults;
        check();
    }

    /** Returns the timestamp for a write that begins now, in microseconds since 1970. */
    long micros() {
        if (System.nanoTime() - checkedNanos > CHECK_NANOS) {
            synchronized (this) {
                if (System.nanoTime() - checkedNanos > CHECK_NANOS) {
                    check();
                }
            }
        }
        Anchor from = anchor;
        return Math.max(wallMicros(), from.micros + (System.nanoTime() - from.nanos) / 1000);
    }

    synchronized StoreMoment moment() {
        ClockComparison comparison = check();
        if (!comparison.coversMostServers()) {
            throw faults.unavailable("only " + comparison.readings().size() + " of " + comparison.servers()
                    + " servers of the datacentre returned their time, and a moment needs that of more than half; check"
                    + " that the servers run");
        }
        lastMoment = Math.max(lastMoment, comparison.slowest() - skew.toNanos() / 1000 - MARGIN_MICROS);
        return new StoreMoment(lastMoment);
    }

    /** Compares this machine's clock with the servers', and again if too few answered in time. */
    private synchronized ClockComparison check() {
        ClockComparison comparison = compare();
        String problem = comparison.problem();
        for (int round = 1; round < ROUNDS_MAX && problem != null; round++) {
            comparison = compare();
            problem = comparison.problem();
        }
        if (problem != null) {
            throw faults.unavailable(problem);
        }
        warnOfOddServers(comparison.odd());
        checkedNanos = System.nanoTime();
        anchor = new Anchor(wallMicros(), System.nanoTime());
        return comparison;
    }

    /** Compares the clocks of the local nodes that answer fast enough. */
    private ClockComparison compare() {
        List<Node> nodes = session.getMetadata().getNodes().values().stream()
                .filter(node -> node.getState() != NodeState.FORCED_DOWN && node.getDistance() == NodeDistance.LOCAL)
                .toList();
        List<CompletableFuture<Reading>> pending = nodes.stream()
                .filter(node -> node.getOpenConnections() > 0)
                .map(this::readClock)
                .toList();
        List<Reading> readings = new ArrayList<>();
        for (CompletableFuture<Reading> answer : pending) {
            Reading reading = requests.await(answer.exceptionally(e -> null));
            if (reading != null && reading.after() - reading.before() <= MARGIN_MICROS) {
                readings.add(reading);
            }
        }
        return new ClockComparison(nodes.size(), readings, skew);
    }

    private void warnOfOddServers(List<Reading> odd) {
        Set<String> servers = odd.stream().map(Reading::server).collect(Collectors.toSet());
        if (!servers.equals(oddServers)) {
            oddServers = servers;
            odd.forEach(reading -> LOG.warn(
                    "The clock of this machine is {} that of the server {}, but agrees with most others; set that"
                            + " server's clock by NTP",
                    reading.describe(),
                    reading.server()));
        }
    }

    private CompletableFuture<Reading> readClock(Node node) {
        long before = wallMicros();
        try {
            return session.executeAsync(
                            Tables.systemQuery(READ_CLOCK).setNode(node).setTimeout(ANSWER_WAIT))
                    .thenApply(answer -> reading(node, before, answer))
                    .toCompletableFuture();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private @Nullable Reading reading(Node node, long before, AsyncResultSet answer) {
        long after = wallMicros();
        Row row = answer.one();
        Instant server = row == null ? null : row.getInstant(0);
        return server == null ? null : new Reading(String.valueOf(node.getEndPoint()), before, micros(server), after);
    }

    private long wallMicros() {
        return micros(clock.instant());
    }

    private static long micros(Instant instant) {
        return instant.getEpochSecond() * 1_000_000 + instant.getNano() / 1000;
    }

    /** Time of the wall clock and of the monotonic clock at the same instant. */
    private record Anchor(long micros, long nanos) {}
}
