package io.revtree.benchmarks;

import com.google.protobuf.ByteString;
import io.revtree.ConfigRoot;
import io.revtree.benchmarks.proto.Fleet;
import io.revtree.benchmarks.proto.Unit;
import io.revtree.client.RevtreeClient;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TokenFile;
import io.revtree.service.client.ServerClient;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * The program behind {@code benchmarks/sizes}, which prints the times of commits from 1 KB to 1 MB. A stall of the transport, such as the
 * wait for a delayed ACK, strikes only some sizes and lasts 40 ms, so a mean or a ratio hides it.
 */
public final class CommitSizes {

    private static final String USAGE = "usage: sizes [--rounds N] URL... | --server [CERTIFICATE KEY]";
    private static final String PATH = Units.CONTAINER + "/sizes";
    private static final int KILOBYTES_MAX = 1024;
    private static final int WARMUP_COMMITS = 300;
    private static final double STALL_MILLIS = 40;

    private final Random random = new Random();
    private final int rounds;

    /** One way to write a node. The ways of a table take turns. */
    private record Way(String name, Consumer<Unit> write) {}

    private CommitSizes(int rounds) {
        this.rounds = rounds;
    }

    public static void main(String[] args) throws IOException {
        boolean hasRounds = args.length > 1 && args[0].equals("--rounds");
        CommitSizes sizes = new CommitSizes(hasRounds ? Integer.parseInt(args[1]) : 40);
        List<String> rest = List.of(args).subList(hasRounds ? 2 : 0, args.length);
        if ((rest.size() == 1 || rest.size() == 3) && rest.get(0).equals("--server")) {
            sizes.server(rest.stream().skip(1).map(Path::of).toList());
        } else if (!rest.isEmpty() && rest.stream().noneMatch(url -> url.startsWith("-"))) {
            rest.forEach(url -> {
                if (url.contains(EngineStore.TREE)) {
                    sizes.storeBesideRawClient(url);
                } else {
                    sizes.store(url);
                }
            });
        } else {
            System.err.println(USAGE);
            System.exit(2);
        }
    }

    private void store(String url) {
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = open(store)) {
            print(StoreUrl.parse(url).toString(), new Way("commit", unit -> root.update(PATH, unit)));
        }
    }

    private void storeBesideRawClient(String template) {
        try (EngineStore engine = EngineStore.open(template)) {
            RecordingStore recording = new RecordingStore(engine.store());
            try (ConfigRoot root = open(recording)) {
                print(
                        StoreUrl.parse(engine.url()).toString(),
                        new Way("commit", unit -> root.update(PATH, unit)),
                        new Way("raw client", unit -> engine.replay(recording.take())));
            }
        }
    }

    /** @param tls the files with the certificate for 127.0.0.1 and its key; empty for plain HTTP */
    private void server(List<Path> tls) throws IOException {
        Path folder = FreshStore.newFolder();
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String token = tokens.add("sizes", Role.ADMIN);
        Path tokenFile = Files.writeString(folder.resolve("token"), token);
        try (KvStore store = KvStores.open(FreshStore.MEMORY);
                ConfigRoot root = open(store)) {
            RevtreeServer.Builder settings =
                    RevtreeServer.builder(root).tokens(tokens).store(store);
            try (RevtreeServer server = (tls.isEmpty() ? settings : settings.tls(tls.get(0), tls.get(1))).start()) {
                String address = server.uri().toString();
                String url = address
                        + (tls.isEmpty()
                                ? ""
                                : "?ca=" + StoreUrl.encode(tls.get(0).toString()));
                store(url + (tls.isEmpty() ? "?" : "&") + "token=" + token);
                try (ServerClient commands = ServerClient.connect(url, () -> token, warning -> {})) {
                    print(address + ", as by --server", new Way("commit", unit -> put(commands, unit)));
                }
                try (RevtreeClient client = RevtreeClient.to(address).tokenFile(tokenFile)) {
                    live(address, root, tls.isEmpty() ? client : client.caFile(tls.get(0)));
                }
            }
        } finally {
            FreshStore.delete(folder);
        }
    }

    private static void put(ServerClient server, Unit unit) {
        var _ = server.head(null)
                .write(
                        Write.Edits.of(new Edit.Put(PATH, unit, false)),
                        new WriteOptions(null, false, null, Choices.NONE, 0, null));
    }

    private void live(String address, ConfigRoot root, RevtreeClient client) {
        Semaphore arrived = new Semaphore(0);
        client.watch(PATH, Unit.class).onChange(unit -> arrived.release());
        arrived.acquireUninterruptibly();
        print(address + ", until a live value has it", new Way("commit", unit -> {
            root.update(PATH, unit);
            arrived.acquireUninterruptibly();
        }));
    }

    private ConfigRoot open(KvStore store) {
        return ConfigRoot.open(store, Fleet.newBuilder().addUnits(unit(1)).build());
    }

    /** Returns a node with new random content of this size or up to twice that. */
    private Unit unit(int kilobytes) {
        byte[] content = new byte[random.nextInt(kilobytes << 10, kilobytes << 11)];
        random.nextBytes(content);
        return Unit.newBuilder()
                .setId("sizes")
                .setFingerprint(ByteString.copyFrom(content))
                .build();
    }

    private void print(String title, Way... ways) {
        var _ = measure(WARMUP_COMMITS, 2, ways);
        System.out.printf("%n%s%n%n", title);
        System.out.println("| KB | way | lower quartile, ms | median | upper quartile | longest | 40 ms or more |");
        System.out.println("|---|---|---|---|---|---|---|");
        for (int kilobytes = 1; kilobytes < KILOBYTES_MAX; kilobytes *= 2) {
            List<double[]> times = measure(rounds, kilobytes, ways);
            for (int way = 0; way < ways.length; way++) {
                double[] millis = times.get(way);
                Arrays.sort(millis);
                System.out.printf(
                        Locale.ROOT,
                        "| %d to %d | %s | %.1f | %.1f | %.1f | %.1f | %d of %d |%n",
                        kilobytes,
                        2 * kilobytes,
                        ways[way].name(),
                        millis[rounds / 4],
                        millis[rounds / 2],
                        millis[rounds * 3 / 4],
                        millis[rounds - 1],
                        Arrays.stream(millis)
                                .filter(each -> each >= STALL_MILLIS)
                                .count(),
                        rounds);
            }
        }
    }

    /** Returns the milliseconds of each write, for each way. */
    private List<double[]> measure(int count, int kilobytes, Way... ways) {
        List<double[]> times = new ArrayList<>();
        Arrays.stream(ways).forEach(way -> times.add(new double[count]));
        for (int round = 0; round < count; round++) {
            Unit unit = unit(kilobytes);
            for (int way = 0; way < ways.length; way++) {
                long began = System.nanoTime();
                ways[way].write().accept(unit);
                times.get(way)[round] = (System.nanoTime() - began) / 1e6;
            }
        }
        return times;
    }
}
