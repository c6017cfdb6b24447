package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.StringValue;
import io.revtree.ConfigRoot;
import io.revtree.store.KvStore;
import io.revtree.store.KvStoreProvider;
import io.revtree.store.KvStores;
import io.revtree.store.StoreOption;
import io.revtree.store.StoreUrl;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests for the {@code revtree} script: the archive of classes that it has the JVM make and use. */
@DisabledOnOs(OS.WINDOWS)
class StartScriptIT {

    private static final String JAR = "config-cli/target/revtree.jar";

    @TempDir
    private static Path folder;

    private static Path archive = Path.of("");
    private static Path list = Path.of("");

    @BeforeAll
    static void makeArchive() throws Exception {
        Path jar = folder.resolve(JAR);
        Files.createDirectories(jar.getParent());
        Files.createSymbolicLink(jar, Path.of("target", "revtree.jar").toAbsolutePath());
        copyScripts(folder);
        replaceNice();
        archive = folder.resolve(JAR + ".jsa");
        list = folder.resolve(JAR + ".jsa.files");
        try (WatchService changes = folder.getFileSystem().newWatchService()) {
            WatchKey _ =
                    Objects.requireNonNull(jar.getParent()).register(changes, StandardWatchEventKinds.ENTRY_DELETE);
            printVersion("");
            assertThat(archive.resolveSibling("revtree.jar.jsa.new"))
                    .as("the work of the first call")
                    .doesNotExist();
            printVersion("");
            while (Files.notExists(archive) || Files.exists(archive.resolveSibling("revtree.jar.jsa.new"))) {
                WatchKey change = changes.poll(9, TimeUnit.MINUTES);
                assertThat(change).as("the archive is made").isNotNull();
                change.reset();
            }
        }
        copy(archive, folder.resolve("archive"));
        copy(list, folder.resolve("list"));
    }

    /** Beside other tests, a process of low priority can wait many minutes for the half minute that the archive takes. */
    private static void replaceNice() throws IOException {
        Path tools = Files.createDirectory(folder.resolve("tools"));
        Path nice = Files.writeString(tools.resolve("nice"), "#!/bin/sh\nexec \"$@\"\n");
        assertThat(nice.toFile().setExecutable(true)).isTrue();
    }

    @BeforeEach
    void restoreArchive() throws IOException {
        copy(folder.resolve("archive"), archive);
        copy(folder.resolve("list"), list);
    }

    @AfterAll
    static void deleteLink() throws IOException {
        Files.delete(folder.resolve(JAR)); // JUnit would warn that it leaves the target of the link
    }

    private static void copyScripts(Path checkout) throws IOException {
        for (String script : List.of("revtree", "dist/archives/lib/launch.sh")) {
            Files.createDirectories(checkout.resolve(script).getParent());
            copy(Path.of("..", script), checkout.resolve(script));
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
    }

    private static void printVersion(String javaOptions) throws Exception {
        ProgramRun run = ProgramRun.of(
                folder,
                List.of("./revtree", "--version"),
                Map.of(
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "REVTREE_JAVA_OPTS",
                        javaOptions,
                        "PATH",
                        folder.resolve("tools") + ":" + System.getenv("PATH")));
        assertThat(run.succeeds().out()).matches("revtree \\d+\\.\\d+\\.\\d+\\S*\n");
    }

    /** Returns whether the classes of the next call come from the archive. */
    private static boolean archiveIsUsed() throws Exception {
        Path log = folder.resolve("classes");
        printVersion("-Xlog:class+load:file=" + log.getFileName());
        return Files.readAllLines(log).stream()
                .anyMatch(line -> line.contains(Main.class.getName() + " ") && line.contains("shared objects file"));
    }

    @Test
    @Tag("full")
    void theFirstCallsAtOnceShareOneBuild(@TempDir Path checkout) throws Exception {
        copyScripts(checkout);
        Files.createDirectories(checkout.resolve(JAR + ".jsa.files")); // so that no archive is made
        Path built = Path.of("target", "revtree.jar").toAbsolutePath();
        Path maven = Files.writeString(checkout.resolve("mvn"), """
                #!/bin/sh
                echo build >>builds
                until [ -e go ]; do :; done
                ln -s '%s' %s
                """.formatted(built, JAR));
        assertThat(maven.toFile().setExecutable(true)).isTrue();
        ProcessBuilder revtree = new ProcessBuilder("./revtree", "--version").directory(checkout.toFile());
        revtree.environment().put("JAVA_HOME", System.getProperty("java.home"));
        revtree.environment().merge("PATH", checkout + ":", (path, own) -> own + path);
        List<Process> calls = List.of(revtree.start(), revtree.start());
        try {
            for (Process call : calls) {
                assertThat(call.errorReader().readLine()).startsWith("revtree: building");
            }
            Files.createFile(checkout.resolve("go"));
            for (Process call : calls) {
                assertThat(call.inputReader().readLine()).startsWith("revtree ");
                assertThat(call.waitFor(5, TimeUnit.MINUTES)).isTrue();
                assertThat(call.exitValue()).isZero();
            }
            assertThat(checkout.resolve("builds")).hasContent("build");
        } finally {
            calls.forEach(Process::destroyForcibly);
            Files.deleteIfExists(checkout.resolve(JAR)); // JUnit would warn that it leaves the target of the link
        }
    }

    @Test
    void bothLaunchersLoadAUsersOwnStoreAsTheErrorAdvises(@TempDir Path home) throws Exception {
        Path libraries = Files.createDirectory(home.resolve("own libraries"));
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(libraries.resolve("own.jar")))) {
            jar.putNextEntry(new JarEntry("META-INF/services/" + KvStoreProvider.class.getName()));
            jar.write(OwnProvider.class.getName().getBytes(StandardCharsets.UTF_8));
        }
        String classPath = Path.of("target/test-classes").toAbsolutePath() + "::" + libraries + "/*";
        String url = "own:" + home.resolve("tree");
        try (KvStore store = KvStores.open("rocksdb:" + home.resolve("tree"))) {
            ConfigRoot.builder(store)
                    .message("in my store")
                    .create(StringValue.of("a"))
                    .close();
        }
        Files.createDirectory(home.resolve("bin"));
        Files.createDirectory(home.resolve("lib"));
        copy(Path.of("../dist/archives/bin/revtree"), home.resolve("bin/revtree"));
        copy(Path.of("../dist/archives/lib/launch.sh"), home.resolve("lib/launch.sh"));
        Path jar = Files.createSymbolicLink(home.resolve("lib/revtree.jar"), folder.resolve(JAR));

        assertThat(log("./revtree", url, "").err()).contains("unknown scheme 'own:'", "REVTREE_CLASSPATH");
        assertThat(log("./revtree", url, "absent.jar").err()).contains("REVTREE_CLASSPATH has 'absent.jar'");
        assertThat(log("./revtree", url, classPath).succeeds().out()).contains("in my store");
        assertThat(log(home + "/bin/revtree", url, classPath).succeeds().out()).contains("in my store");
        Files.delete(jar); // JUnit would warn that it leaves the target of the link
    }

    /** A store that the command's jar lacks. */
    public static final class OwnProvider implements KvStoreProvider {

        @Override
        public Set<String> schemes() {
            return Set.of("own");
        }

        @Override
        public List<StoreOption> options() {
            return List.of();
        }

        @Override
        public KvStore open(StoreUrl url) {
            return KvStores.open("rocksdb:" + url.path());
        }
    }

    private static ProgramRun log(String launcher, String url, String classPath) throws Exception {
        return ProgramRun.of(
                folder,
                List.of("sh", launcher, "log", "--store", url),
                Map.of(
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "XDG_CACHE_HOME",
                        "none",
                        "REVTREE_CLASSPATH",
                        classPath));
    }

    @Test
    @Tag("full")
    void theJvmDoesNotWarnOfCassandrasDriver() throws Exception {
        try (Socket reserved = new Socket()) { // refuses connections
            reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

            assertThat(log("./revtree", "cassandra://127.0.0.1:" + reserved.getLocalPort() + "/t?dc=here", "")
                            .err())
                    .startsWith("revtree: ")
                    .hasLineCount(1);
        }
    }

    /** The tests on Cassandra need Java 17 anyway. */
    @Test
    void anOldJavaIsNamedAsTheCause() throws Exception {
        Path old = Path.of(
                "/usr/lib/jvm/java-17-openjdk-" + System.getProperty("os.arch").replace("aarch64", "arm64"));
        assumeTrue(Files.isDirectory(old), "Debian's Java 17 is not installed");

        ProgramRun run = ProgramRun.of(folder, List.of("./revtree", "--version"), Map.of("JAVA_HOME", old.toString()));

        assertThat(run.err())
                .isEqualTo("revtree: " + old
                        + " has Java 17, which is too old: install Java 25 or newer, or set JAVA_HOME to it\n");
        assertThat(run.code()).isEqualTo(127);
    }

    @Test
    @Tag("full")
    void theUserCanChooseTheGarbageCollector() throws Exception {
        printVersion("-XX:+UseG1GC");
    }

    @Test
    @Tag("full")
    void shortCommandsGetTheSerialCollectorAndLongRunningOnesG1EvenOnASmallMachine() throws Exception {
        assertThat(jvmFlags("log")).contains("-XX:+UseSerialGC");
        assertThat(jvmFlags("serve")).contains("-XX:+UseG1GC");
        assertThat(jvmFlags("reconcile")).contains("-XX:+UseG1GC");
    }

    private static String jvmFlags(String command) throws Exception {
        String options = "-XX:+PrintCommandLineFlags -XX:ActiveProcessorCount=1";
        return ProgramRun.of(
                        folder,
                        List.of("./revtree", command, "--help"),
                        Map.of("JAVA_HOME", System.getProperty("java.home"), "REVTREE_JAVA_OPTS", options))
                .succeeds()
                .out();
    }

    @Test
    void laterCallsUseTheArchive() throws Exception {
        assertThat(archiveIsUsed()).isTrue();
        assertThat(archiveIsUsed()).isTrue();
    }

    @Test
    @Tag("full")
    void anArchiveThatWasCutShortIsRemoved() throws Exception {
        Files.delete(archive);
        Files.write(archive, new byte[1 << 20]);
        assertThat(archiveIsUsed()).isFalse();
        assertThat(archive).doesNotExist();
    }

    @Test
    void aDamagedArchiveIsIgnored() throws Exception {
        FileTime before = Files.getLastModifiedTime(archive);
        assertThat(archive.toFile().setWritable(true)).isTrue();
        try (RandomAccessFile content = new RandomAccessFile(archive.toFile(), "rw")) {
            byte[] noise = new byte[1 << 20];
            new Random(1).nextBytes(noise);
            content.seek(content.length() / 2);
            content.write(noise);
        }
        assertThat(archive.toFile().setWritable(false)).isTrue();
        Files.setLastModifiedTime(archive, before);
        assertThat(archiveIsUsed()).isFalse();
    }

    @Test
    @Tag("full")
    void theArchiveOfAnEarlierJarIsRemoved() throws Exception {
        Path jar = folder.resolve(JAR);
        Path built = Files.readSymbolicLink(jar);
        Files.delete(jar);
        Files.copy(built, jar);
        Files.setLastModifiedTime(jar, FileTime.from(Instant.EPOCH));
        try {
            assertThat(archiveIsUsed()).isFalse();
            assertThat(archive).doesNotExist();
        } finally {
            Files.delete(jar);
            Files.createSymbolicLink(jar, built);
        }
    }

    @Test
    @Tag("full")
    void whereNothingCanBeWrittenCommandsWorkWithoutAnArchive() throws Exception {
        Files.delete(archive);
        Files.delete(list);
        Files.createDirectory(list);
        assertThat(archiveIsUsed()).isFalse();
        assertThat(archiveIsUsed()).isFalse();
        Files.delete(list);
    }
}
