package io.revtree.server;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.server.login.ChangingFile;
import io.revtree.server.policy.AccessRules;
import io.revtree.server.policy.AccessText;
import io.revtree.server.policy.RulesReader;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Patterns;
import io.revtree.store.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * YAML file with the issuers, rules and protections of a server. It is read again when it changes. A broken version leaves the last good
 * one in force, and is logged once as an error. Thread-safe.
 *
 * <pre>{@code
 * RevtreeServer.builder(root).tokens(tokens).access(AccessFile.open(Path.of("access.yaml"), root)).start();
 * }</pre>
 */
public final class AccessFile implements Supplier<AccessPolicy> {

    private static final Logger LOG = LoggerFactory.getLogger(AccessFile.class);

    /** A new content must stay the same for this long. Half a file can be good YAML, and lack the protections. */
    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A broken file is tried again after this time, since the schema or the store can be the cause. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Lines for the log. They are written after the file's lock is released, since all requests need that lock. */
    private final Queue<Runnable> unlogged = new ConcurrentLinkedQueue<>();

    private final Path path;
    private final ConfigRoot root;
    private final LongSupplier nanos;
    private final Runnable pause;
    private final ChangingFile<State> file;
    private volatile State state;

    /**
     * The rules in force, and what was last found in the file.
     *
     * @param good the content that the rules were read from
     * @param seen the last content; null if the file could not be read
     * @param problems the mistakes of the last content; empty if it is the good one
     * @param triedNanos when the last content was judged
     */
    private record State(
            AccessRules rules, AccessText good, @Nullable AccessText seen, List<String> problems, long triedNanos) {}

    /** Reads a file, with the clock and the wait of a test. */
    AccessFile(Path path, ConfigRoot root, LongSupplier nanos, Runnable pause) throws BrokenAccessFileException {
        this.path = path;
        this.root = root;
        this.nanos = nanos;
        this.pause = pause;
        AccessText text = AccessText.read(path);
        this.state = new State(rulesOf(text), text, text, List.of(), 0);
        this.file = new ChangingFile<>(path, nanos, isNew -> {
            state = next(state);
            return state;
        });
        log();
    }

    /**
     * Reads an access file.
     *
     * @param file the file
     * @param root the tree that is served, whose schema must be able to match each pattern
     * @return the file, with its present version in force
     * @throws BrokenAccessFileException if it cannot be read, or has mistakes
     */
    public static AccessFile open(Path file, ConfigRoot root) throws BrokenAccessFileException {
        return new AccessFile(file, root, System::nanoTime, AccessFile::awaitQuiet);
    }

    /** Waits for the whole quiet time. One park can end at once, as in a thread of a pool that was woken twice. */
    static void awaitQuiet() {
        long end = System.nanoTime() + QUIET_NANOS;
        for (long left = QUIET_NANOS; left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    /**
     * Returns the policy in force. The call looks whether the file has changed, and is cheap enough for each request.
     *
     * @return the last good version, as the same object until the file has another good content
     */
    @Override
    public AccessPolicy get() {
        return current().rules;
    }

    /**
     * Returns the issuers in force.
     *
     * @return those of the last good version, as the same list until the file has another good content
     */
    public List<Issuer> issuers() {
        return current().rules.issuers();
    }

    /**
     * Returns why the file as it is now is not in force.
     *
     * @return a line for each mistake; empty if the file is good
     */
    public List<String> problems() {
        return current().problems;
    }

    private State current() {
        try {
            State known = file.get();
            return isRetryDue(known) ? file.read() : known;
        } catch (IOException e) {
            throw new UncheckedIOException(e); // the reader keeps its faults in the state
        } finally {
            log();
        }
    }

    private void log() {
        for (Runnable line = unlogged.poll(); line != null; line = unlogged.poll()) {
            line.run();
        }
    }

    private boolean isRetryDue(State known) {
        return !known.problems.isEmpty() && nanos.getAsLong() - known.triedNanos > RETRY_NANOS;
    }

    private State next(State last) {
        AccessText text = null;
        try {
            text = AccessText.read(path);
            if (isSame(text, last.seen) && !isRetryDue(last)) {
                return last;
            }
            if (!isSame(text, last.seen)) {
                pause.run();
                if (!text.isSame(AccessText.read(path))) {
                    return last; // the file is still being written, so the next call finds it changed
                }
            }
            // The same text keeps its meaning, although the schema may have renamed a field since.
            AccessRules rules = text.isSame(last.good) ? last.rules : rulesOf(text);
            unlogged.add(() -> LOG.info("the access file {} was read again, and is in force", path));
            return new State(rules, text, text, List.of(), 0);
        } catch (BrokenAccessFileException e) {
            return broken(last, text, e.problems());
        } catch (ConfigException | StoreException e) {
            return broken(last, text, List.of(path + ": the schema cannot be read: " + e.getMessage()));
        }
    }

    private AccessRules rulesOf(AccessText text) throws BrokenAccessFileException {
        AccessRules rules = RulesReader.read(path, text.decode(), new Patterns(root));
        rules.warnings().forEach(warning -> unlogged.add(() -> LOG.warn("{}: {}", path, warning)));
        return rules;
    }

    private State broken(State last, @Nullable AccessText text, List<String> problems) {
        if (!problems.equals(last.problems) || (text != null && !isSame(text, last.seen))) {
            unlogged.add(() -> LOG.error(
                    "the access file is broken, and its last good version stays in force: {}",
                    String.join(" | ", problems)));
        }
        return new State(last.rules, last.good, text, problems, nanos.getAsLong());
    }

    private static boolean isSame(AccessText text, @Nullable AccessText other) {
        return other != null && text.isSame(other);
    }
}
