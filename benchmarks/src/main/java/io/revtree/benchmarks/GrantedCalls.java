package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.benchmarks.proto.Fleet;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TokenFile;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.tck.ForwardingStore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Calls over HTTP under an access file, beside the same calls to a server without one.
 *
 * <p>Each rule gives one team ten children, which lie far apart. One caller is the first team, and another is named by all rules. The tree
 * is in memory, and has a long history, of which ten commits are the first team's. Clients and servers share this process.
 */
@SuppressWarnings("NullAway.Init") // JMH and the set-up method set the fields
public class GrantedCalls extends SideBySide {

    private static final int TEAM_UNITS = 10;
    private static final int CLIENTS = 32;
    private static final long BLOCK_MILLIS = 250;
    private static final long WRITER_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final Pattern NEXT = Pattern.compile("\"next\": ?\"([^\"]+)\"");

    /** At least 20 for each rule. */
    @Param("100000")
    public int children;

    @Param("1000")
    public int rules;

    @Param("100000")
    public int commits;

    /** Measured turns of each side, after as many that warm it up. */
    @Param("20")
    public int rounds;

    private final AtomicLong versions = new AtomicLong();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Units units;
    private Path folder;
    private TokenFile tokens;
    private String team;
    private String everybody;
    private FreshStore fresh;
    private ConfigRoot root;

    /** Rates without an access file, and those with it relative to them. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Rates {
        public double plainPerSecond;
        public double oneRuleRatio;
        public double allRulesRatio;
    }

    /** Whether another root, which shares only the store, commits up to 100 times a second to nodes that no rule grants. */
    @State(Scope.Benchmark)
    public static class Company {
        @Param({"false", "true"})
        public boolean writer;
    }

    /** Costs of a request to a server whose caches are empty, and of the same request again. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Costs {
        public double objects;
        public double firstMillis;
        public double againMillis;
    }

    static Stream<Goal> goals() {
        return Stream.concat(
                Stream.of("read", "commit")
                        .flatMap(call -> Stream.of(false, true).flatMap(writer -> rateGoals(call, writer))),
                Stream.concat(
                        costGoals("list", "list of a team's ten children", 50),
                        costGoals("log", "log of a team's ten commits", Double.NaN)));
    }

    private static Stream<Goal> rateGoals(String call, boolean writer) {
        String name = call + "s over HTTP" + (writer ? " beside another writer" : "");
        Function<String, Function<Figures, Double>> counter =
                wanted -> figures -> figures.counter("GrantedCalls." + call, wanted, "writer=" + writer);
        return Stream.of(
                new Goal(
                        name + ", no access file",
                        "calls/s",
                        false,
                        Double.NaN,
                        counter.apply("plainPerSecond")::apply),
                new Goal("… with one, a caller of one rule", "times", false, 0.8, counter.apply("oneRuleRatio")::apply),
                new Goal("… a caller of all rules", "times", false, 0.8, counter.apply("allRulesRatio")::apply));
    }

    private static Stream<Goal> costGoals(String call, String name, double objectsMax) {
        String benchmark = "GrantedCalls." + call;
        return Stream.of(
                new Goal(
                        name + ": read", "objects", true, objectsMax, figures -> figures.counter(benchmark, "objects")),
                new Goal("… first time", "ms", true, Double.NaN, figures -> figures.counter(benchmark, "firstMillis")),
                new Goal("… again", "ms", true, Double.NaN, figures -> figures.counter(benchmark, "againMillis")));
    }

    @Setup(Level.Iteration)
    public void fill() throws IOException {
        units = new Units(children, 1);
        folder = FreshStore.newFolder();
        tokens = new TokenFile(folder.resolve("tokens"));
        team = tokens.add("team-0", Role.WRITE);
        everybody = tokens.add("everybody", Role.WRITE);
        Files.writeString(
                folder.resolve("access.yaml"),
                IntStream.range(0, rules)
                        .mapToObj(this::rule)
                        .collect(Collectors.joining("", "rules:\n", "protect: [{branch: main, paths: /}]\n")));
        fresh = FreshStore.open(FreshStore.MEMORY);
        root = units.fill(fresh.store());
        int gap = commits / TEAM_UNITS;
        for (int i = 0; i < gap * TEAM_UNITS; i++) {
            update(root, i % gap == 0 ? granted(0, i / gap) : ungranted(i));
        }
    }

    @TearDown(Level.Iteration)
    public void drop() {
        root.close();
        fresh.close();
        FreshStore.delete(folder);
    }

    private String rule(int number) {
        return IntStream.range(0, TEAM_UNITS)
                .mapToObj(i -> units.path(granted(number, i)) + "/**")
                .collect(Collectors.joining(
                        ", ", "  - who: [token:team-" + number + ", token:everybody]\n    write: [", "]\n"));
    }

    /** Returns the index of one of the children of a rule. */
    private int granted(long rule, long which) {
        return (int) (which % TEAM_UNITS * rules + rule % rules) * (children / (TEAM_UNITS * rules));
    }

    private int ungranted(long number) {
        return granted(number, number / rules) + 1;
    }

    private void update(ConfigRoot writer, int index) {
        writer.update(units.path(index), units.unit(index, versions.incrementAndGet()));
    }

    private RevtreeServer serve(ConfigRoot served) throws IOException {
        return RevtreeServer.builder(served)
                .tokens(tokens)
                .access(AccessFile.open(folder.resolve("access.yaml"), served))
                .start();
    }

    /** Reads one node, by 32 clients at once. */
    @Benchmark
    public void read(Rates rates, Company company) throws IOException {
        compare(rates, company, path -> HttpLoad.request("GET", path, "", ""));
    }

    /** Changes one field of a node, by 32 clients at once. */
    @Benchmark
    public void commit(Rates rates, Company company) throws IOException {
        compare(
                rates,
                company,
                path -> HttpLoad.request(
                        "PATCH",
                        path,
                        "application/merge-patch+json",
                        "{\"changes\": " + versions.incrementAndGet() + "}"));
    }

    private void compare(Rates rates, Company company, Function<String, String> request) throws IOException {
        AtomicBoolean goesOn = new AtomicBoolean(company.writer);
        CompletableFuture<Void> writer =
                CompletableFuture.runAsync(() -> write(goesOn), run -> new Thread(run).start());
        try (RevtreeServer plain = RevtreeServer.builder(root).tokens(tokens).start();
                RevtreeServer ruled = serve(root)) {
            LongToIntFunction own = number -> granted(0, number);
            LongToIntFunction any = number -> granted(number, number / rules);
            List<HttpLoad> sides = List.of(
                    load(plain, team, own, request),
                    load(ruled, team, own, request),
                    load(plain, everybody, any, request),
                    load(ruled, everybody, any, request));
            for (int round = -rounds; round < rounds; round++) {
                if (round == 0) {
                    sides.forEach(HttpLoad::reset);
                }
                sides.forEach(side -> side.run(CLIENTS, BLOCK_MILLIS));
            }
            rates.plainPerSecond = sides.get(2).perSecond();
            rates.oneRuleRatio = sides.get(1).perSecond() / sides.get(0).perSecond();
            rates.allRulesRatio = sides.get(3).perSecond() / sides.get(2).perSecond();
        } finally {
            goesOn.set(false);
            writer.join();
        }
    }

    private void write(AtomicBoolean goesOn) {
        try (ConfigRoot other = ConfigRoot.builder(fresh.store()).follow(false).load(Fleet.getDefaultInstance())) {
            for (long i = 0; goesOn.get(); i++) {
                update(other, ungranted(i));
                LockSupport.parkNanos(WRITER_PAUSE_NANOS);
            }
        }
    }

    private HttpLoad load(
            RevtreeServer server, String token, LongToIntFunction index, Function<String, String> request) {
        String login = "\r\nAuthorization: Bearer " + token + "\r\nHost:";
        return new HttpLoad(
                new InetSocketAddress(server.uri().getHost(), server.uri().getPort()),
                number -> request.apply("/v1/tree" + units.path(index.applyAsInt(number)))
                        .replace("\r\nHost:", login));
    }

    /** Lists the container, of which the caller may read ten children. */
    @Benchmark
    public void list(Costs costs) throws IOException, InterruptedException {
        measure(costs, "/v1/tree" + Units.CONTAINER, "\"key\"");
    }

    /** Reads the caller's ten commits, the oldest of which is at the far end of the history. */
    @Benchmark
    public void log(Costs costs) throws IOException, InterruptedException {
        measure(costs, "/v1/log?limit=" + TEAM_UNITS, "\"author\"");
    }

    /** Sends a request to two new servers, of which the first only warms the code up. */
    private void measure(Costs costs, String path, String entry) throws IOException, InterruptedException {
        for (int turn = 0; turn < 2; turn++) {
            CountedReads store = new CountedReads(fresh.store());
            try (ConfigRoot cold = ConfigRoot.builder(store).follow(false).load(Fleet.getDefaultInstance());
                    RevtreeServer server = serve(cold)) {
                store.objects.set(0);
                costs.firstMillis = millisForEntries(server, path, entry);
                costs.objects = store.objects.doubleValue();
                costs.againMillis = millisForEntries(server, path, entry);
            }
        }
    }

    /** Follows the pages of a list until it has the team's ten entries, each of which has a text once. */
    private double millisForEntries(RevtreeServer server, String path, String entry)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        String page = path;
        long found = 0;
        while (true) {
            HttpRequest request = HttpRequest.newBuilder(server.uri().resolve(page))
                    .header("Authorization", "Bearer " + team)
                    .build();
            String body = http.send(request, BodyHandlers.ofString()).body();
            found += Pattern.compile(entry).matcher(body).results().count();
            if (found == TEAM_UNITS) {
                return (System.nanoTime() - began) / 1e6;
            }
            Matcher next = NEXT.matcher(body);
            if (found > TEAM_UNITS || !next.find()) {
                throw new IllegalStateException(path + " has " + found + " entries: " + body);
            }
            page = next.group(1);
        }
    }

    /** Store that counts the objects that are read. */
    private static final class CountedReads extends ForwardingStore {

        final AtomicLong objects = new AtomicLong();

        CountedReads(KvStore store) {
            super(store);
        }

        @Override
        public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
            objects.addAndGet(ids.size());
            return super.readBlobs(ids);
        }
    }
}
