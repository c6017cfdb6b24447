package io.revtree.store.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.KvStore;
import io.revtree.store.RefSubscription;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Contract tests of {@code KvStore.watchRefs}. */
abstract class RefWatching extends Topic {

    private static final String REF = "heads/main";

    RefWatching(KvStoreContract contract) {
        super(contract);
    }

    /** Listener that records each hint, and lets a test wait for the next one. */
    private final class RecordingListener implements Consumer<String> {

        private final ConcurrentLinkedQueue<String> received = new ConcurrentLinkedQueue<>();
        private final Semaphore hints = new Semaphore(0);

        @Override
        public void accept(String hint) {
            received.add(hint);
            hints.release();
        }

        void awaitHint() {
            try {
                assertThat(hints.tryAcquire(patience().toMillis(), TimeUnit.MILLISECONDS))
                        .as("a hint within %s; received so far: %s", patience(), received)
                        .isTrue();
            } catch (InterruptedException e) {
                throw new AssertionError("interrupted while waiting for a hint", e);
            }
            hints.drainPermits();
        }
    }

    @Test
    @DisplayName("a move is followed by a hint that names the ref, or the prefix")
    void aMoveIsFollowedByAHint() {
        RecordingListener listener = new RecordingListener();
        try (RefSubscription registration = store.watchRefs("heads/", listener)) {
            assertThat(registration).isNotNull();
            store.compareAndSetRef(REF, null, bytes("one"));
            listener.awaitHint();
            store.compareAndSetRef(REF, bytes("one"), bytes("two"));
            listener.awaitHint();
            store.publish(blobs(0, 3), REF, bytes("two"), bytes("three"));
            listener.awaitHint();
            store.compareAndSetRef(REF, bytes("three"), null);
            listener.awaitHint();
        }
        assertThat(listener.received).isSubsetOf(REF, "heads/");
    }

    @Test
    @DisplayName("a move by another handle is followed by a hint")
    void aMoveByAnotherHandleIsFollowedByAHint() {
        KvStore other = openBeside();
        RecordingListener listener = new RecordingListener();
        try (RefSubscription registration = store.watchRefs("heads/", listener)) {
            assertThat(registration).isNotNull();
            other.compareAndSetRef(REF, null, bytes("one"));
            listener.awaitHint();
            other.publish(blobs(0, 3), REF, bytes("one"), bytes("two"));
            listener.awaitHint();
        }
    }

    @Test
    @DisplayName("all listeners get a hint, whether they watch the name, a prefix or the empty prefix")
    void allWhoWatchHearOfIt() {
        List<String> prefixes = List.of("", "h", "heads/", "heads/main", "heads/");
        Map<RecordingListener, String> listeners =
                prefixes.stream().collect(Collectors.toMap(prefix -> new RecordingListener(), prefix -> prefix));
        listeners.forEach((listener, prefix) -> store.watchRefs(prefix, listener));
        store.compareAndSetRef(REF, null, bytes("one"));
        listeners.forEach((listener, prefix) -> {
            listener.awaitHint();
            assertThat(listener.received).as("watching '%s'", prefix).isSubsetOf(REF, prefix);
        });
    }

    @Test
    @DisplayName("a listener that reads after each hint sees the last of many values")
    void whoReadsAfterEachHintEndsWithTheLastValue() {
        RecordingListener listener = new RecordingListener();
        try (RefSubscription registration = store.watchRefs("heads/", listener)) {
            assertThat(registration).isNotNull();
            KvStore writer = openBesideIfPossible();
            byte[] current = null;
            for (int i = 0; i < 100; i++) {
                byte[] next = bytes("at " + i);
                assertThat(writer.compareAndSetRef(REF, current, next)).isTrue();
                current = next;
            }
            byte[] seen = null;
            while (!java.util.Arrays.equals(seen, current)) {
                listener.awaitHint();
                seen = store.readRef(REF);
            }
        }
    }

    @Test
    @DisplayName("a closed registration gets no more hints, the others still do")
    void afterItsCloseARegistrationHearsNothing() {
        RecordingListener closed = new RecordingListener();
        RecordingListener open = new RecordingListener();
        RefSubscription registration = store.watchRefs("heads/", closed);
        store.watchRefs("heads/", open);
        store.compareAndSetRef(REF, null, bytes("0"));
        open.awaitHint();
        registration.close();
        registration.close();
        int received = closed.received.size();
        for (int i = 0; i < 20; i++) {
            store.compareAndSetRef(REF, bytes(String.valueOf(i)), bytes(String.valueOf(i + 1)));
            open.awaitHint();
        }
        assertThat(closed.received).hasSize(received);
    }

    @Test
    @DisplayName("no hint begins after close has returned, even while others write")
    void noHintBeginsAfterCloseHasReturned() {
        AtomicBoolean stop = new AtomicBoolean();
        KvStore writer = openBesideIfPossible();
        Callable<Boolean> writing = () -> {
            byte[] current = null;
            for (int i = 0; !stop.get(); i++) {
                byte[] next = bytes("at " + i);
                assertThat(writer.compareAndSetRef(REF, current, next)).isTrue();
                current = next;
            }
            return true;
        };
        Callable<Boolean> watching = () -> {
            try {
                for (int round = 0; round < 50; round++) {
                    AtomicBoolean closed = new AtomicBoolean();
                    AtomicBoolean late = new AtomicBoolean();
                    RefSubscription registration = store.watchRefs("", hint -> {
                        if (closed.get()) {
                            late.set(true);
                        }
                    });
                    store.readRef(REF);
                    registration.close();
                    closed.set(true);
                    store.readRef(REF);
                    assertThat(late).isFalse();
                }
            } finally {
                stop.set(true);
            }
            return true;
        };
        assertThat(runConcurrently(List.of(writing, watching))).containsOnly(true);
    }

    @Test
    @DisplayName("a listener can close its own registration")
    void aListenerMayCloseItsOwnRegistration() {
        AtomicReference<RefSubscription> ownRegistration = new AtomicReference<>();
        AtomicInteger calls = new AtomicInteger();
        RecordingListener other = new RecordingListener();
        ownRegistration.set(store.watchRefs("heads/", hint -> {
            RefSubscription registration = ownRegistration.get();
            if (registration != null) { // a hint may come before watchRefs has returned
                calls.incrementAndGet();
                registration.close();
            }
        }));
        store.watchRefs("heads/", other);
        byte[] current = null;
        for (int i = 0; i < 10; i++) {
            byte[] next = bytes("at " + i);
            store.compareAndSetRef(REF, current, next);
            other.awaitHint();
            current = next;
        }
        eventually("the listener was called", () -> calls.get() > 0);
        assertThat(calls).hasValue(1);
    }

    @Test
    @DisplayName("a listener that throws stays registered, and affects neither the writer nor other listeners")
    void aListenerThatThrowsStays() {
        Semaphore thrown = new Semaphore(0);
        RecordingListener other = new RecordingListener();
        store.watchRefs("heads/", hint -> {
            thrown.release();
            throw new IllegalStateException("a listener that throws");
        });
        store.watchRefs("heads/", other);
        byte[] current = null;
        for (int i = 0; i < 5; i++) {
            byte[] next = bytes("at " + i);
            assertThat(store.compareAndSetRef(REF, current, next)).isTrue();
            other.awaitHint();
            eventually("the listener that throws was called again", thrown::tryAcquire);
            thrown.drainPermits();
            current = next;
        }
    }

    @Test
    @DisplayName("hints of one registration come one at a time")
    void hintsOfOneRegistrationComeOneAtATime() {
        AtomicInteger running = new AtomicInteger();
        AtomicBoolean twoAtOnce = new AtomicBoolean();
        try (RefSubscription registration = store.watchRefs("", hint -> {
            if (running.incrementAndGet() > 1) {
                twoAtOnce.set(true);
            }
            LockSupport.parkNanos(1_000);
            running.decrementAndGet();
        })) {
            assertThat(registration).isNotNull();
            List<Callable<Boolean>> writers = IntStream.range(0, 4)
                    .<Callable<Boolean>>mapToObj(number -> () -> {
                        String name = "heads/" + number;
                        byte[] current = null;
                        for (int i = 0; i < 50; i++) {
                            byte[] next = bytes("at " + i);
                            assertThat(store.compareAndSetRef(name, current, next))
                                    .isTrue();
                            current = next;
                        }
                        return true;
                    })
                    .toList();
            assertThat(runConcurrently(writers)).containsOnly(true);
        }
        assertThat(twoAtOnce).isFalse();
    }
}
