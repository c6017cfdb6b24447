package io.revtree.store.redis;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.LayoutMark;
import io.revtree.store.RefHints;
import io.revtree.store.RefSubscription;
import io.revtree.store.Refs;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Store that keeps the blobs and refs of one tree in Redis. All keys are on one master, and every write is a
 * {@link Script}, which the master runs atomically.
 *
 * <p><b>Publish.</b> One script writes blobs of up to {@value BlobBatch#BYTES_MAX} bytes in total, compares the ref and
 * moves it. If there are more blobs, earlier scripts of that size write the first ones, because a server runs one
 * script at a time and all other clients wait. The script that moves the ref is sent after the others were
 * acknowledged. All of them use one {@link CommandChannel}. If that fails, the ref does not move, because the next
 * server may lack the first blobs.
 *
 * <p><b>Replication and disk.</b> A server replicates and logs its writes in order. After a restart or a failover the
 * last writes may be missing, but no ref is there without the blobs that were written before it.
 */
final class RedisStore implements KvStore {

    /**
     * A publish takes any number of blobs. With a limit, the first blobs of a large commit would be written by calls of
     * their own, and a failover could lose them unnoticed.
     */
    private static final StoreLimits LIMITS = new StoreLimits(16L << 20, Integer.MAX_VALUE, Long.MAX_VALUE);

    private static final int COMMANDS_PER_REQUEST = 8;
    private static final int READ_BATCH = 128;
    private static final int DELETE_BATCH = 1024;
    private static final int MOMENT_JUMP_MICROS_MAX = 1_000_000;

    private final RedisSettings settings;
    private static final String REFS_PER_SCAN = "1000000";

    private final MasterClient master;
    private final RefHints hints = new RefHints();
    private final RedisRefWatch watch;

    /**
     * Keys of the tree. They are those of a new tree until the ref {@code meta} has been read, which decides the
     * layout.
     */
    private volatile RedisKeys keys;

    /**
     * Last known moment of the server, in decimal digits. The array is never changed. The moment can go back, because a
     * server that takes over may lack the last ones.
     */
    private volatile byte[] serverMoment = {'0'};

    /** Highest moment that this handle has returned. */
    private final AtomicLong highestMoment = new AtomicLong();

    private RedisStore(RedisSettings settings, MasterConnector connector) {
        this.settings = settings;
        keys = new RedisKeys(settings.prefix());
        master = new MasterClient(settings, connector);
        watch = new RedisRefWatch(master, keys, hints, settings.pollInterval());
    }

    /** Opens the store after a first read from the server. The store owns the connector and closes it. */
    static RedisStore open(RedisSettings settings, MasterConnector connector) {
        RedisStore store = new RedisStore(settings, connector);
        try {
            store.readRef(LayoutMark.REF);
            return store;
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    @Override
    public void close() {
        hints.close();
        master.close();
        watch.close();
    }

    @Override
    public StoreLimits limits() {
        return LIMITS;
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        master.checkOpen();
        Map<BlobId, byte[]> found = new HashMap<>(ids.size() * 2);
        List<List<BlobId>> batches = partition(ids, READ_BATCH);
        for (List<List<BlobId>> request : partition(batches, COMMANDS_PER_REQUEST)) {
            List<@Nullable Object> replies =
                    master.read(request.stream().map(this::mget).toList());
            for (int i = 0; i < request.size(); i++) {
                List<?> values = (List<?>) Objects.requireNonNull(replies.get(i));
                for (int j = 0; j < values.size(); j++) {
                    if (values.get(j) instanceof byte[] stored) {
                        // Too short a value was damaged, which the caller finds by its hash.
                        int begin = Math.min(Script.DATE_BYTES, stored.length);
                        found.put(request.get(i).get(j), Arrays.copyOfRange(stored, begin, stored.length));
                    }
                }
            }
        }
        return found;
    }

    private Command mget(List<BlobId> ids) {
        return new Command("MGET", ids.stream().map(keys::blob).toList(), null);
    }

    @Override
    public void writeBlobs(Map<BlobId, byte[]> blobs) {
        LIMITS.check(blobs);
        master.checkOpen();
        sendBatches(BlobBatch.split(blobs), this::writeScript, scripts -> updateMoment(master.write(scripts)));
    }

    private Command writeScript(BlobBatch batch) {
        byte[] moment = serverMoment;
        return Script.WRITE.run(
                concat(List.of(keys.meta()), batch.keys(keys)), concat(List.of(moment), batch.datedValues(moment)));
    }

    /** Takes the server's last moment from the replies to scripts that return it. */
    private void updateMoment(List<@Nullable Object> replies) {
        if (replies.get(replies.size() - 1) instanceof byte[] last && !Arrays.equals(last, serverMoment)) {
            serverMoment = last;
        }
    }

    @Override
    public StoreMoment moment() {
        byte[] lowerBound = Command.utf8(String.valueOf(highestMoment.get()));
        byte[] jump = Command.utf8(String.valueOf(ThreadLocalRandom.current().nextInt(MOMENT_JUMP_MICROS_MAX)));
        List<@Nullable Object> replies;
        try {
            replies = master.write(
                    List.of(Script.MOMENT.run(List.of(keys.meta(), keys.moments()), List.of(lowerBound, jump))));
        } catch (UnknownOutcomeException e) {
            throw new StoreUnavailableException("no moment was given, ask again: " + e.getMessage(), e);
        }
        updateMoment(replies);
        long next = Long.parseLong(Command.text(replies.get(0)));
        highestMoment.accumulateAndGet(next, Math::max);
        return new StoreMoment(next);
    }

    @Override
    public void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        master.checkOpen();
        byte[] moment = Command.utf8(String.valueOf(before.value()));
        sendBatches(
                partition(ids, DELETE_BATCH),
                batch -> Script.DELETE.run(
                        concat(
                                List.of(keys.moments()),
                                batch.stream().map(keys::blob).toList()),
                        List.of(moment)),
                master::write);
    }

    /** Sends one script per batch, several in each request. */
    private static <T> void sendBatches(List<T> batches, Function<T, Command> script, Consumer<List<Command>> send) {
        for (List<T> request : partition(batches, COMMANDS_PER_REQUEST)) {
            send.accept(request.stream().map(script).toList());
        }
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        master.checkOpen();
        return StreamSupport.stream(new RedisBlobScan(master, keys), false);
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        byte[] stored = (byte[]) master.read(Command.of("HGET", keys.refs(), Command.utf8(Refs.checkName(name))));
        return stored == null ? null : fromStored(name, stored);
    }

    /** Returns the value of a ref for callers. The stored value of {@code meta} also decides the keys of the tree. */
    private byte[] fromStored(String ref, byte[] stored) {
        if (!ref.equals(LayoutMark.REF)) {
            return stored;
        }
        keys = keys.forMeta(stored);
        return Objects.requireNonNull(LayoutMark.remove(stored));
    }

    /** Returns the value that the server stores for a ref. */
    private byte @Nullable [] toStored(String ref, byte @Nullable [] value) {
        return ref.equals(LayoutMark.REF) ? keys.markMeta(value) : value;
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        Refs.checkPrefix(prefix);
        List<?> all = readRefs(prefix);
        Map<String, byte[]> found = new HashMap<>();
        for (int i = 0; i < all.size(); i += 2) {
            String name = Command.text(all.get(i));
            if (name.startsWith(prefix)) {
                found.put(name, fromStored(name, (byte[]) all.get(i + 1)));
            }
        }
        return found;
    }

    /**
     * Returns names and values in turns, at least those with a prefix. The server filters them, since idle processes list a few refs every
     * second. A scan that takes several commands could miss refs in a failover, so it is not continued.
     */
    private List<?> readRefs(String prefix) {
        if (!prefix.isEmpty()) {
            List<?> page = (List<?>) Objects.requireNonNull(master.read(Command.of(
                    "HSCAN",
                    keys.refs(),
                    Command.utf8("0"),
                    Command.utf8("MATCH"),
                    RedisKeys.pattern(Command.utf8(prefix)),
                    Command.utf8("COUNT"),
                    Command.utf8(REFS_PER_SCAN))));
            if (Command.text(page.get(0)).equals("0")) {
                return (List<?>) page.get(1);
            }
        }
        return (List<?>) Objects.requireNonNull(master.read(Command.of("HGETALL", keys.refs())));
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        return publish(Map.of(), name, expected, next);
    }

    @Override
    public boolean publish(Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        LIMITS.check(blobs);
        byte[] name = Command.utf8(Refs.checkName(ref));
        Refs.checkValue(expected);
        Refs.checkValue(next);
        if (expected != null && ref.equals(LayoutMark.REF)) {
            readRef(ref); // learns the keys of the tree
        }
        List<BlobBatch> batches = BlobBatch.split(blobs);
        int earlier = Math.max(0, batches.size() - 1);
        try (CommandChannel channel = earlier == 0 ? null : master.reserveConnection()) {
            if (channel != null) {
                writeEarlier(channel, ref, batches.subList(0, earlier));
            }
            BlobBatch last = batches.isEmpty() ? BlobBatch.EMPTY : batches.get(earlier);
            byte[] moment = serverMoment;
            List<Command> script = List.of(Script.PUBLISH.run(
                    concat(List.of(keys.refs(), keys.meta()), last.keys(keys)),
                    concat(
                            List.of(name, argument(toStored(ref, expected)), argument(toStored(ref, next)), moment),
                            last.datedValues(moment))));
            List<@Nullable Object> replies = channel == null ? master.write(script) : master.writeOver(channel, script);
            updateMoment(replies);
            boolean moved = !Long.valueOf(0).equals(replies.get(0));
            if (moved && !Refs.matches(expected, next)) {
                hints.changed(ref);
            }
            return moved;
        }
    }

    /** Writes the blobs that do not fit into the script that moves the ref. */
    private void writeEarlier(CommandChannel channel, String ref, List<BlobBatch> batches) {
        try {
            sendBatches(batches, this::writeScript, scripts -> updateMoment(master.writeOver(channel, scripts)));
        } catch (UnknownOutcomeException e) {
            throw new StoreUnavailableException(
                    "ref " + ref + " was not moved, because it is unknown whether its blobs were written: "
                            + e.getMessage(),
                    e);
        }
    }

    /** Returns a value as {@link Script#PUBLISH} expects it, where an absent value differs from an empty one. */
    private static byte[] argument(byte @Nullable [] value) {
        if (value == null) {
            return new byte[0];
        }
        byte[] argument = new byte[value.length + 1];
        argument[0] = '=';
        System.arraycopy(value, 0, argument, 1, value.length);
        return argument;
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        master.checkOpen();
        RefSubscription registration = hints.add(prefix, hint);
        watch.start();
        return registration;
    }

    private static List<byte[]> concat(List<byte[]> first, List<byte[]> rest) {
        List<byte[]> all = new ArrayList<>(first.size() + rest.size());
        all.addAll(first);
        all.addAll(rest);
        return all;
    }

    private static <T> List<List<T>> partition(Collection<T> all, int size) {
        List<T> list = List.copyOf(all);
        List<List<T>> parts = new ArrayList<>();
        for (int i = 0; i < list.size(); i += size) {
            parts.add(list.subList(i, Math.min(list.size(), i + size)));
        }
        return parts;
    }

    /** Returns the URL without its secrets. */
    @Override
    public String toString() {
        return settings.shown();
    }
}
