package io.revtree.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that keeps one value current. It stays with a server until anything fails, and then tries the next. Each connection begins
 * with the whole value, so there is no position to resume from. Thread-safe.
 */
final class NodeFollower<M extends Message> {
    private static final Logger LOG = LoggerFactory.getLogger(Live.class);
    private static final long PAUSE_MILLIS_MIN = 250;
    private static final long PAUSE_MILLIS_MAX = 10_000;
    private static final String STORE_LATE = "its store does not answer; check that the database runs";

    record Staleness(Instant since, String reason) {}

    private final ClientSettings settings;
    private final String path;
    private final LiveDecoder<M> decoder;
    private final @Nullable CacheFile cache;
    private final Runnable onValue;
    private final Thread thread;
    private final CountDownLatch started = new CountDownLatch(1);

    private volatile @Nullable M value;
    private volatile @Nullable Staleness staleness;
    private volatile boolean isStopped;

    private final Semaphore signal = new Semaphore(0);
    private final AtomicReference<@Nullable ReceivedValue> unsaved = new AtomicReference<>();

    // Used by the parser of a response while that is open, and otherwise by the thread.
    private final Map<String, String> faults = new LinkedHashMap<>();
    private @Nullable ReceivedValue held;
    private @Nullable ReceivedValue understood;
    private Instant confirmed = Instant.now();
    private int failedRounds;
    private ByteString types = ByteString.EMPTY;
    private boolean hasValue;
    private boolean isStoreLate;

    NodeFollower(ClientSettings settings, String path, Class<M> type, Runnable onValue) {
        this.settings = settings;
        this.path = path;
        this.decoder = new LiveDecoder<>(type, settings.secrets);
        String key = settings.query(path) + " " + type.getName();
        this.cache = settings.cache == null ? null : new CacheFile(settings.cache, key);
        this.onValue = onValue;
        this.thread = daemon(this::run, "revtree-client " + path);
    }

    static Thread daemon(Runnable work, String name) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Waits until a server has sent a value, or each has failed once. */
    void start() {
        thread.start();
        try {
            started.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            stop();
            throw new RevtreeClientException(path + ": the wait for the first value was interrupted");
        }
        if (value == null) {
            throw new RevtreeClientException(
                    "cannot read " + path + ": " + staleness().orElseThrow().reason());
        }
    }

    M value() {
        return Objects.requireNonNull(value);
    }

    Optional<Staleness> staleness() {
        return Optional.ofNullable(staleness);
    }

    void stop() {
        isStopped = true;
        thread.interrupt();
        try {
            thread.join(settings.timeout.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        String end = "the watch is closed";
        try {
            if (cache != null) {
                readCache(cache);
            }
            while (!isStopped) {
                for (String server : settings.servers) {
                    tryServer(server);
                }
                if (value == null) {
                    end = String.join(" | ", faults.values());
                    return;
                }
                started.countDown();
                Thread.sleep(pauseMillis(failedRounds++, ThreadLocalRandom.current()));
            }
        } catch (InterruptedException e) {
            LOG.debug("the watch of {} ends", path);
        } catch (RuntimeException | Error e) {
            end = described(e);
            LOG.error("the watch of {} has failed", path, e);
        } finally {
            staleness = new Staleness(confirmed, end);
            started.countDown();
        }
    }

    /** Returns a random pause, so that the replicas of a service do not return at once. */
    static long pauseMillis(int failedRounds, RandomGenerator random) {
        long longest = (long) Math.min(PAUSE_MILLIS_MAX, PAUSE_MILLIS_MIN * Math.pow(2, failedRounds));
        return random.nextLong(longest / 4, longest);
    }

    private void readCache(CacheFile files) {
        Consumer<IOException> note = e -> faults.put("cache", "the cache " + settings.cache + ": " + described(e));
        for (ReceivedValue cached : files.read(settings.servers, note)) {
            try {
                hold(cached);
            } catch (IOException e) {
                note.accept(e);
            }
        }
        if (held == null) {
            faults.putIfAbsent("cache", "the cache " + settings.cache + " has no value of this watch");
        } else {
            faults.clear(); // those of the files of other releases
        }
    }

    private void tryServer(String server) throws InterruptedException {
        types = ByteString.EMPTY;
        hasValue = false;
        isStoreLate = false;
        LiveBody.Parser parser = bytes -> LiveFrame.parse(bytes, frame -> receive(server, frame));
        try (LiveBody body = new LiveBody(settings.timeout, signal, parser)) {
            settings.connector.open(settings, server, path, body);
            throw body.await(this::save);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            if (isStopped) {
                throw new InterruptedException();
            }
            // While its store is late, a server falls silent or ends the connection.
            markStale(server, isStoreLate ? STORE_LATE : described(e));
        } finally {
            save();
        }
    }

    private void markStale(String server, String reason) {
        String fault = server + ": " + reason;
        if (!fault.equals(faults.put(server, fault)) && value != null) {
            LOG.warn("{} keeps its value of {}: {}", path, confirmed, fault);
        }
        staleness = new Staleness(confirmed, String.join(" | ", faults.values()));
    }

    private void markCurrent(String server) {
        if (staleness != null) {
            LOG.info("{} is current, from {}", path, server);
        }
        isStoreLate = false;
        staleness = null;
        faults.clear();
    }

    private void receive(String server, LiveFrame frame) throws IOException {
        if (hasValue) { // only a connection that lasts ends the backoff
            failedRounds = 0;
        }
        if (frame.kind() == 'T') {
            types = frame.content();
        } else if (frame.kind() == 'V') {
            accept(new ReceivedValue(
                    server, Instant.now(), frame.sequence(), types, frame.content(), decoder.fingerprint()));
            hasValue = true;
        } else if (frame.kind() == 'H' && hasValue) {
            confirmed = Instant.now();
            markCurrent(server);
        } else if (frame.kind() == 'S') {
            isStoreLate = true;
            markStale(server, STORE_LATE);
        } else if (frame.kind() == 'H') {
            throw new IOException("the response does not begin with a value");
        }
    }

    private void accept(ReceivedValue next) throws IOException {
        // A server that is behind its own earlier answer was restored from a backup. Any other one may only lag.
        if (held != null && next.sequence() < held.sequence() && !next.server().equals(held.server())) {
            throw new IOException("it is behind the last value from " + held.server()
                    + "; if that server is gone for good, start the program without its URL");
        }
        hold(next);
        if (!hasValue && !next.server().equals(settings.servers.get(0))) {
            LOG.warn("{} follows {} instead of the first server, for as long as that answers", path, next.server());
        }
        markCurrent(next.server());
        onValue.run();
        if (cache != null || started.getCount() > 0) {
            unsaved.set(next);
            signal.release();
        }
    }

    /** Writes the newest value to the cache, apart from its delivery, which a slow disk must not delay. */
    private void save() {
        ReceivedValue next = unsaved.getAndSet(null);
        if (next != null) {
            try {
                if (cache != null) {
                    cache.write(next);
                }
            } catch (IOException e) {
                LOG.warn(
                        "{} is not cached in {}, so a start in an outage lacks it: {}",
                        path,
                        settings.cache,
                        described(e));
            }
            started.countDown();
        }
    }

    private void hold(ReceivedValue next) throws IOException {
        value = decoder.decode(next, understood);
        understood = next.readBy().equals(decoder.fingerprint()) ? next : understood;
        held = next;
        confirmed = next.time();
    }

    private static String described(Throwable fault) {
        return fault.getClass() == IOException.class ? String.valueOf(fault.getMessage()) : fault.toString();
    }
}
