package io.revtree.service.notify;

import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.internal.bridge.EventRecords;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.service.access.Permit;
import io.revtree.service.notify.EventSource.Advance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The way of one receiver through one kind of events. Its stored position moves after a delivery, so a kill repeats but never loses. For one thread. */
final class EventCursor {

    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);
    private static final Pattern ENTRY = Pattern.compile("(?m)^(\\S+) ([0-9]{1,18})$");

    /** A backlog gives way to the other kinds after this time. */
    private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int BACKOFF_POLLS_MAX = 60;
    private static final int REFUSALS_MAX = 10;
    private static final int GONE = 410;

    /** The statuses that say nothing about the event. */
    private static final Set<Integer> BUSY = Set.of(408, 429, 502, 503, 504);

    private final EventRecords records;
    private final EventReceiver receiver;
    private final EventSender sender;
    private final EventKind kind;
    private final EventSource source;
    private final String name;
    private final String storeId;

    private byte[] stored = {};
    private int failures;
    private int refusals;
    private long nextTryNanos;
    private boolean isGone;

    /** Creates the cursor, and stores the present as its position unless it has one. */
    EventCursor(
            ConfigRoot root,
            EventRecords records,
            EventReceiver receiver,
            EventSender sender,
            EventKind kind,
            Supplier<Permit> server) {
        this.records = records;
        this.receiver = receiver;
        this.sender = sender;
        this.kind = kind;
        this.storeId = Maintenance.storeId(root);
        // Servers of several branches may share a file. The name of a branch can be too long for the ref.
        this.name = receiver.name() + "/" + kind.word() + (kind == EventKind.COMMIT ? "-" + uuid(root.name()) : "");
        this.source = switch (kind) {
            case HALT, BRAKE ->
                new AlarmEvents(root, records, kind, () -> server.get().reconcilers());
            case ROLLBACK -> new RollbackEvents(root, records, receiver.pathsOf(kind));
            case PROPOSAL -> new ProposalEvents(root, records, receiver.pathsOf(kind));
            case READY -> new ReadyEvents(root, records, receiver.pathsOf(kind), server);
            case COMMENT -> new CommentEvents(root, records, receiver.pathsOf(kind));
            case COMMIT -> new CommitEvents(root, records, receiver.pathsOf(kind));
        };
        load();
    }

    boolean isFailing() {
        return failures > 0;
    }

    /** Returns whether the receiver has asked for no more events. */
    boolean isGone() {
        return isGone;
    }

    /**
     * Delivers the next events, unless a backoff lasts. Returns whether the position has moved.
     *
     * @param maySend waits for the end of the receiver's pause, and returns whether this process has the lease; it is only asked if there is work
     */
    boolean advance(BooleanSupplier maySend) {
        if (isFailing() && SystemCalls.nanoTime() - nextTryNanos < 0) {
            return false;
        }
        try {
            load();
            List<Advance> steps = source.after(decode(stored));
            if (steps.isEmpty()) {
                recovered();
                return false;
            }
            // The last holder of the lease may have moved the position since it was read.
            return maySend.getAsBoolean() && Arrays.equals(stored, records.position(name)) && take(steps, maySend);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            failed(e);
            return false;
        }
    }

    private boolean take(List<Advance> steps, BooleanSupplier maySend) throws IOException {
        long began = SystemCalls.nanoTime();
        for (int i = 0; ; i++) {
            Advance step = steps.get(i);
            Notification event = step.event().get();
            if (!maySend.getAsBoolean()) {
                return false;
            }
            if (event != null) {
                deliver(step.key(), event, maySend);
            }
            boolean isLast = i == steps.size() - 1 || SystemCalls.nanoTime() - began > TURN_NANOS;
            if ((event != null || isLast) && !save(step.position())) {
                return false;
            }
            if (isLast) {
                return true;
            }
        }
    }

    /** An event that is refused again and again is given up only if the receiver accepts a gap, so a wrong secret or URL loses nothing. */
    private void deliver(String key, Notification event, BooleanSupplier maySend) throws IOException {
        int status = sender.send(id(key), event);
        if (status / 100 == 2) {
            return;
        }
        isGone = status == GONE;
        if (!isGone && !BUSY.contains(status) && ++refusals >= REFUSALS_MAX && maySend.getAsBoolean()) {
            String reason = "the event " + id(key) + " was refused with status " + status;
            if (sender.send(
                                    id("refused " + key),
                                    Notification.gap(kind, records.clock().instant(), reason))
                            / 100
                    == 2) {
                LOG.warn("the receiver {} has a gap: {}", receiver.name(), reason);
                return;
            }
        }
        throw new IOException("it answers with status " + status
                + (status / 100 == 3 ? "; redirects are not followed, so correct its URL" : ""));
    }

    private String id(String key) {
        return "msg_" + uuid(storeId + " " + name + " " + key);
    }

    private static UUID uuid(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private void failed(Throwable fault) {
        Duration poll = records.pollInterval();
        nextTryNanos = SystemCalls.nanoTime()
                + Retries.backoff(poll, poll.multipliedBy(BACKOFF_POLLS_MAX), ++failures)
                        .toNanos();
        if (isGone) {
            LOG.error(
                    "the receiver {} answers 410 Gone, and gets nothing until the server restarts; correct or remove it",
                    receiver.name());
        } else if (Integer.bitCount(failures) == 1) {
            LOG.warn(
                    "the {} events of the receiver {} wait after attempt {}: {}",
                    kind.word(),
                    receiver.name(),
                    failures,
                    fault instanceof IOException ? fault.getMessage() : fault.toString());
        }
    }

    private void recovered() {
        if (isFailing()) {
            LOG.info("the receiver {} gets its {} events again", receiver.name(), kind.word());
        }
        failures = 0;
        refusals = 0;
    }

    private void load() {
        byte[] found = records.position(name);
        if (found == null) {
            records.move(name, null, encode(source.present()));
            found = Objects.requireNonNull(records.position(name));
        }
        if (!Arrays.equals(found, stored)) {
            recovered(); // another server has delivered
        }
        stored = found;
    }

    private boolean save(Map<String, Long> position) {
        byte[] next = encode(position);
        boolean isSaved = records.move(name, stored, next);
        stored = next;
        recovered();
        return isSaved;
    }

    private static byte[] encode(Map<String, Long> position) {
        return position.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .sorted()
                .collect(Collectors.joining("\n", "", "\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** A damaged line counts as absent, which leads to repetitions or a gap. */
    private static Map<String, Long> decode(byte[] value) {
        return ENTRY.matcher(new String(value, StandardCharsets.UTF_8))
                .results()
                .collect(Collectors.toMap(entry -> entry.group(1), entry -> Long.valueOf(entry.group(2)), Long::min));
    }
}
