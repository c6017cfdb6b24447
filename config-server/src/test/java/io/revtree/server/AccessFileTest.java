package io.revtree.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.tck.ForwardingStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for an access file that changes, and for a server that has one. */
class AccessFileTest {

    private static final Identity ANNA = new Identity("anna", Identity.Ceiling.WRITE);

    private final KvStore store = ServedNetwork.memory();
    private ConfigRoot root = ConfigRoot.create(
            store,
            Network.newBuilder()
                    .addDevices(Device.newBuilder().setId("anna"))
                    .addDevices(Device.newBuilder().setId("ben"))
                    .build());
    private final AtomicLong nanos = new AtomicLong();
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final PrintStream stderr = System.err;

    @TempDir
    private Path folder;

    private Path file;
    private Runnable duringPause = () -> {};

    @BeforeEach
    void writeFile() {
        file = folder.resolve("access.yaml");
        write(reading("/devices/a"));
        System.setErr(new PrintStream(log, true, UTF_8));
    }

    @AfterEach
    void close() {
        System.setErr(stderr);
        root.close();
        store.close();
    }

    private static String reading(String pattern) {
        return "rules:\n  - who: token:anna\n    read: " + pattern + "\n";
    }

    private void write(String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Opens the file, and lets so much time pass that only its attributes are looked at. */
    private AccessFile open() throws IOException {
        AccessFile access = new AccessFile(file, root, nanos::get, () -> duringPause.run());
        passTime(access);
        passTime(access);
        return access;
    }

    private void passTime(AccessFile access) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(6));
        AccessPolicy _ = access.get();
    }

    private static void assertReads(AccessFile access, String pattern) {
        assertThat(access.get().grants(ANNA)).containsExactly(Grant.reading(pattern));
    }

    @Test
    void aThreadThatAQueueHasWokenStillWaitsForTheEndOfAWrite() {
        long start = System.nanoTime();
        LockSupport.unpark(Thread.currentThread());

        AccessFile.awaitQuiet();

        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(50));
    }

    @Test
    void aRuleForEveryRepositoryOnGitHubIsLoggedOnce() throws IOException {
        write("""
                issuers: {ci: {url: "https://token.actions.githubusercontent.com", audience: revtree}}
                rules: [{who: [{issuer: ci, claims: {ref: refs/heads/main}}], write: /**}]
                """);

        passTime(open());

        assertThat(log.toString(UTF_8)).containsOnlyOnce("line 2 can match a stranger's repository");
    }

    private long errors() {
        return log.toString(UTF_8)
                .lines()
                .filter(line -> line.contains("ERROR") && line.contains(file.toString()))
                .count();
    }

    @Test
    void editsOfTheSameSizeAndTimeHoldAtOnce() throws IOException {
        FileTime time = Files.getLastModifiedTime(file);
        AccessFile access = new AccessFile(file, root, nanos::get, () -> {});

        for (char key = 'b'; key <= 'z'; key++) {
            write(reading("/devices/" + key));
            Files.setLastModifiedTime(file, time);
            assertReads(access, "/devices/" + key);
        }
    }

    @Test
    void aFileThatAnEditorRenamesAwayAndReplacesIsFollowed() throws IOException {
        AccessFile access = open();

        Files.move(file, folder.resolve("access.yaml~"));
        assertReads(access, "/devices/a");
        assertThat(access.problems()).singleElement().asString().contains("there is no such file");

        write(reading("/devices/b"));
        assertReads(access, "/devices/b");
        assertThat(access.problems()).isEmpty();
    }

    @Test
    void aSwappedLinkToAFolderIsFollowed() throws IOException {
        for (String version : List.of("a", "b")) {
            Path own = Files.createDirectory(folder.resolve(version)).resolve("access.yaml");
            Files.setLastModifiedTime(Files.writeString(own, reading("/devices/" + version)), FileTime.fromMillis(0));
        }
        Path data = Files.createSymbolicLink(folder.resolve("..data"), Path.of("a"));
        Files.delete(file);
        Files.createSymbolicLink(file, Path.of("..data", "access.yaml"));
        AccessFile access = open();

        Files.move(
                Files.createSymbolicLink(folder.resolve("..data_tmp"), Path.of("b")),
                data,
                StandardCopyOption.ATOMIC_MOVE);

        assertReads(access, "/devices/b");
    }

    @Test
    void halfAFileThatIsStillBeingWrittenIsNeverInForce() throws IOException {
        AccessFile access = open();
        write(reading("/**"));
        duringPause = () -> write(reading("/**") + "protect: [{branch: main, paths: /**}]\n");

        assertReads(access, "/devices/a");

        duringPause = () -> {};
        assertThat(access.get().protections()).hasSize(1);
        assertThat(errors()).isZero();
    }

    @Test
    void eachBrokenVersionIsLoggedOnceAndLeavesTheLastGoodOneInForce() throws IOException {
        AccessFile access = open();
        AccessPolicy good = access.get();
        int versions = 0;

        for (String text : List.of("", reading("/device"), reading("/device") + "# still wrong\n")) {
            write(text);
            assertThat(access.get()).isSameAs(good);
            passTime(access);
            passTime(access);
            assertThat(access.get()).isSameAs(good);
            assertThat(errors()).isEqualTo(++versions);
        }
        Files.delete(file);
        passTime(access);
        passTime(access);
        assertThat(errors()).isEqualTo(++versions);

        write(reading("/devices/a"));
        assertThat(access.problems()).isEmpty();
        assertThat(access.get()).isSameAs(good);
    }

    @Test
    void aRenamedFieldBreaksNoUnchangedFileAndMendsOneThatWasAheadOfTheSchema() throws IOException {
        root.close();
        root = ConfigRoot.load(store);
        AccessFile unchanged = open();
        AccessPolicy before = unchanged.get();
        Path first = file;
        file = Files.copy(first, folder.resolve("ahead.yaml"));
        AccessFile ahead = open();
        write(reading("/boxes/a"));
        passTime(ahead);
        passTime(ahead);
        assertThat(ahead.problems()).hasSize(1);

        FileDescriptorSet.Builder files = root.head().schema().files().toBuilder();
        files.getFileBuilderList().stream()
                .flatMap(each -> each.getMessageTypeBuilderList().stream())
                .flatMap(type -> type.getFieldBuilderList().stream())
                .filter(field -> field.getName().equals("devices"))
                .forEach(field -> field.setName("boxes").clearJsonName());
        try (ConfigRoot other = ConfigRoot.builder(store, Schema.of(files.build(), "access.Network"))
                .load()) {
            other.upgradeSchema("rename");
        }
        Files.writeString(first, Files.readString(first));
        passTime(ahead);

        assertThat(unchanged.problems()).isEmpty();
        assertThat(unchanged.get()).isSameAs(before);
        assertReads(ahead, "/boxes/a");
        assertThat(AccessFile.open(first, root).problems())
                .as("a start with the old name")
                .isEmpty();
    }

    private static HttpResponse<String> get(ServedNetwork served, String token, String path) {
        return served.send(served.to(path).header("Authorization", "Bearer " + token));
    }

    @Test
    void aServerTakesEachGoodVersionAndShowsABrokenOneInItsMetrics() throws IOException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String anna = tokens.add("anna", Role.WRITE);
        AccessFile access = AccessFile.open(file, root);
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try (ServedNetwork served = new ServedNetwork(
                store,
                _ -> root,
                builder -> builder.tokens(tokens).access(access).metrics(new ServerMetrics(registry)))) {
            assertThat(get(served, anna, "/v1/tree/devices/ben").statusCode()).isEqualTo(403);

            write(reading("/devices/ben"));
            assertThat(get(served, anna, "/v1/tree/devices/ben").statusCode()).isEqualTo(200);
            assertThat(registry.scrape()).contains("revtree_server_access_broken 0");

            write("rules: [");
            assertThat(registry.scrape()).contains("revtree_server_access_broken 1");
            assertThat(get(served, anna, "/v1/tree/devices/ben").statusCode()).isEqualTo(200);

            write("rules: []");
            assertThat(get(served, anna, "/v1/tree/devices/ben").statusCode()).isEqualTo(403);
        }
    }

    @Test
    void anIssuerIsTrustedOnlyWhileTheFileNamesIt() throws IOException {
        AccessFile access = open();
        try (TestIssuer issuer = new TestIssuer();
                ServedNetwork served = new ServedNetwork(store, _ -> root, builder -> builder.access(access))) {
            String token = issuer.token("carla", "ops");
            assertThat(get(served, token, "/v1/tree/devices/ben").statusCode()).isEqualTo(401);

            write("issuers: {corp: {url: \"" + issuer.url() + "\", audience: " + TestIssuer.AUDIENCE + "}}\n"
                    + "rules: [{who: group:corp/ops, read: /devices/ben}]");
            assertThat(get(served, token, "/v1/tree/devices/ben").statusCode()).isEqualTo(200);
            assertThat(get(served, token, "/v1/tree/devices/anna").statusCode()).isEqualTo(403);

            write("rules: []");
            assertThat(get(served, token, "/v1/tree/devices/ben").statusCode()).isEqualTo(401);
        }
    }

    @Test
    void theFunctionOfTheManualGivesEachCallerItsOwnDevice() throws IOException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String anna = tokens.add("anna", Role.WRITE);
        AccessPolicy policy = caller -> List.of(Grant.writing("/devices/" + ConfigPath.encode(caller.name()) + "/**"));
        try (ServedNetwork served = new ServedNetwork(
                store, _ -> root, builder -> builder.tokens(tokens).access(policy))) {
            assertThat(get(served, anna, "/v1/keys?path=/devices").body())
                    .contains("anna")
                    .doesNotContain("ben");
        }
        String source = Files.readString(Path.of("src/test/java/io/revtree/server/AccessFileTest.java"));
        assertThat(Files.readAllLines(Path.of("../docs/reference/access.md")))
                .filteredOn(line -> line.startsWith("AccessPolicy policy"))
                .singleElement()
                .matches(source::contains);
    }

    @Test
    void aListOfTheReadableChildrenDoesNotReadTheOthers() throws IOException {
        root.transactVoid(transaction -> {
            for (int i = 0; i < 10_000; i++) {
                transaction.add("/devices", Device.newBuilder().setId("d" + i).build());
            }
        });
        write(reading("[/devices/d1/**, /devices/d5000/**, /devices/d9999/**]"));
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String anna = tokens.add("anna", Role.WRITE);
        String admin = tokens.add("admin", Role.ADMIN);
        AtomicInteger objects = new AtomicInteger();
        KvStore counted = new ForwardingStore(store) {
            @Override
            public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
                objects.addAndGet(ids.size());
                return super.readBlobs(ids);
            }
        };
        AccessFile access = AccessFile.open(file, root);
        try (ServedNetwork served = new ServedNetwork(
                counted, ConfigRoot::load, builder -> builder.tokens(tokens).access(access))) {
            objects.set(0);

            assertThat(ServedNetwork.json(get(served, anna, "/v1/tree/devices")).getAsJsonArray("items"))
                    .hasSize(3);
            assertThat(get(served, anna, "/v1/keys?path=/devices").body()).containsPattern("\"count\": ?3\\b");
            assertThat(objects.getAndSet(0)).isBetween(1, 12);

            assertThat(get(served, admin, "/v1/tree/?depth=1").statusCode()).isEqualTo(200);
            assertThat(objects.get()).as("all children").isGreaterThan(50);
        }
    }
}
