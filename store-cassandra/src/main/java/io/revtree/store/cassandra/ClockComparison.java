package io.revtree.store.cassandra;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Comparison of this machine's clock with those of a datacentre's servers.
 *
 * <p>To write, this machine must agree with at least half of all servers, and with most of those that answered. So a
 * single server with a wrong clock stops nobody. A moment needs the time of more than half of all servers, and so of at
 * least one with which a given writer agrees.
 *
 * @param servers the number of servers, including those that did not answer
 * @param readings the clocks of those that answered
 * @param skew the greatest difference that counts as agreement
 */
record ClockComparison(int servers, List<Reading> readings, Duration skew) {

    /** Time of a server's clock, between two readings of this machine's clock; in microseconds. */
    record Reading(String server, long before, long time, long after) {

        /**
         * Returns how far this machine's clock is ahead of the server's, assuming that the request took as long as the
         * answer.
         */
        long ahead() {
            return before + (after - before) / 2 - time;
        }

        String describe() {
            return String.format(
                    Locale.ROOT, "%.1f s %s", Math.abs(ahead()) / 1e6, ahead() < 0 ? "behind" : "ahead of");
        }
    }

    /** Returns whether more than half of the servers have answered. */
    boolean coversMostServers() {
        return 2 * readings.size() > servers;
    }

    /** Returns the readings that differ too much from this machine's clock. */
    List<Reading> odd() {
        long micros = skew.toNanos() / 1000;
        return readings.stream()
                .filter(reading -> Math.abs(reading.ahead()) > micros)
                .toList();
    }

    /** Returns what is wrong and what to do, or null if this machine may write. */
    @Nullable
    String problem() {
        List<Reading> odd = odd();
        int agreeing = readings.size() - odd.size();
        if (agreeing > odd.size() && 2 * agreeing >= servers) {
            return null;
        }
        if (odd.isEmpty() || agreeing > odd.size() || 2 * readings.size() < servers) {
            return "only " + agreeing + " of " + servers + " servers of the datacentre returned a time that agrees with"
                    + " the clock of this machine, and nothing can be written before half of them do; check that the"
                    + " servers run, and set all clocks by NTP";
        }
        Reading middle = odd.stream()
                .sorted(Comparator.comparingLong(Reading::ahead))
                .toList()
                .get(odd.size() / 2);
        return "the clock of this machine is " + middle.describe() + " those of most servers, such as " + middle.server
                + ", and blobs are dated by it; at most clockSkew=" + CassandraSettings.format(skew)
                + " is allowed: set all clocks by NTP";
    }

    /** Returns the time of the slowest of all clocks, of the servers and of this machine. */
    long slowest() {
        return readings.stream()
                .mapToLong(reading -> Math.min(reading.time, reading.before))
                .min()
                .orElseThrow();
    }
}
