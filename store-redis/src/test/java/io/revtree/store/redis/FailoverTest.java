package io.revtree.store.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.StoreUrl;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("After a failover to a server that lacks all writes of the last one")
class FailoverTest {

    private static final String REF = "heads/main";
    private static final byte[] NEXT = {1};

    /** Blobs so large that each needs a script of its own. */
    private static final Map<BlobId, byte[]> THREE_SCRIPTS = blobs(3, (1 << 20) - 1024);

    private final TestServer first = new TestServer();
    private final TestServer second = new TestServer();
    private final Deque<TestServer> masters = new ArrayDeque<>(List.of(first, second));

    private KvStore open() {
        MasterConnector connector = new MasterConnector() {
            @Override
            public NodeClient connectToMaster() {
                return masters.remove();
            }

            @Override
            public void close() {}
        };
        return RedisStore.open(RedisSettings.of(StoreUrl.parse("redis://db/x")), connector);
    }

    @Test
    @DisplayName("a publish in several scripts does not move its ref; the next attempt writes all blobs again")
    void aRefDoesNotMoveWithoutItsBlobs() {
        try (KvStore store = open()) {
            first.failAfterWrites(2);
            assertThatThrownBy(() -> store.publish(THREE_SCRIPTS, REF, null, NEXT))
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining("try again");
            assertThat(second.refs).isEmpty();

            assertThat(store.publish(THREE_SCRIPTS, REF, null, NEXT)).isTrue();
            assertThat(second.refs).containsExactly(REF);
            assertThat(second.blobs).isEqualTo(3);
        }
    }

    @Test
    @DisplayName("a publish in several requests sends all of them to one server")
    void allRequestsGoToOneServer() {
        try (KvStore store = open()) {
            first.failAfterWrites(8);
            assertThatThrownBy(() -> store.publish(blobs(12, (1 << 20) - 1024), REF, null, NEXT))
                    .isInstanceOf(StoreUnavailableException.class);
            assertThat(second.refs).isEmpty();
            assertThat(second.blobs).isZero();
        }
    }

    @Test
    @DisplayName("a publish in one script goes to the new server")
    void oneScriptGoesToTheNewServer() {
        try (KvStore store = open()) {
            store.writeBlobs(blobs(1, 10));
            first.close();
            assertThat(store.publish(blobs(1, 100), REF, null, NEXT)).isTrue();
            assertThat(second.refs).containsExactly(REF);
            assertThat(second.blobs).isEqualTo(1);
        }
    }

    private static Map<BlobId, byte[]> blobs(int count, int bytes) {
        Map<BlobId, byte[]> blobs = new HashMap<>();
        for (int i = 0; i < count; i++) {
            byte[] id = new byte[BlobId.BYTES];
            id[0] = (byte) i;
            blobs.put(BlobId.of(id, 0), new byte[bytes]);
        }
        return blobs;
    }

    /** Server in memory, and the client for it. It moves every ref without a comparison. */
    private static final class TestServer implements NodeClient {

        private final Set<String> refs = new HashSet<>();
        private int blobs;
        private int writesLeft = Integer.MAX_VALUE;
        private boolean closed;

        void failAfterWrites(int writes) {
            writesLeft = writes;
        }

        @Override
        public String server() {
            return "db:6379";
        }

        @Override
        public boolean isOpen() {
            return !closed;
        }

        private List<@Nullable Object> send(List<Command> commands) {
            if (closed) {
                throw RequestFailedException.notSent(server(), null);
            }
            @Nullable Object[] replies = commands.stream().map(this::reply).toArray();
            closed = writesLeft == 0;
            return Arrays.asList(replies);
        }

        private @Nullable Object reply(Command command) {
            return switch (command.name()) {
                case "HELLO" -> List.of("mode", "standalone", "role", "master");
                case "CONFIG" -> List.of("maxmemory-policy", "noeviction");
                case "INFO" -> "";
                case "HGET" -> null;
                case "EVALSHA" -> run(command);
                default -> throw new AssertionError(command.name());
            };
        }

        private Long run(Command command) {
            int keys = Integer.parseInt(Command.text(command.arguments().get(1)));
            if (command.script() == Script.WRITE) {
                blobs += keys - 1;
                writesLeft--;
            } else {
                blobs += keys - 2;
                refs.add(Command.text(command.arguments().get(2 + keys)));
            }
            return 1L;
        }

        @Override
        public CommandChannel openChannel() {
            return reserveConnection();
        }

        @Override
        public CommandChannel reserveConnection() {
            return new CommandChannel() {
                @Override
                public NodeClient client() {
                    return TestServer.this;
                }

                @Override
                public boolean isOpen() {
                    return !closed;
                }

                @Override
                @SuppressWarnings("NullAway") // it does not see in class files that an answer may be null
                public List<@Nullable Object> send(List<Command> commands, Duration timeout) {
                    return TestServer.this.send(commands);
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public Subscription subscribe(byte[] channel, Consumer<byte[]> listener) {
            throw new AssertionError("no test subscribes");
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
