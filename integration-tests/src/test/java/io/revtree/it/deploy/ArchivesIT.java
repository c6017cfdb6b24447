package io.revtree.it.deploy;

import static io.revtree.it.deploy.Installation.CHECKOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.revtree.it.stand.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The archives that {@code mvn package} makes, as {@code docs/install.md} describes them. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class ArchivesIT {

    private static final long ARCHIVE_BYTES_MAX = 60_000_000;
    private static final String NATIVE_CODE = ".*\\.(so|dll|dylib|jnilib|exe)";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "linux-x86_64.tar.gz,  librocksdbjni-linux64.so,        linux/amd64/,    7f454c46.*3e00",
        "linux-aarch64.tar.gz, librocksdbjni-linux-aarch64.so,  linux/aarch64/,  7f454c46.*b700",
        "macos-x86_64.tar.gz,  librocksdbjni-osx-x86_64.jnilib, darwin/x86_64/,  cffaedfe07.*",
        "macos-aarch64.tar.gz, librocksdbjni-osx-arm64.jnilib,  darwin/aarch64/, cffaedfe0c.*",
        "windows-x86_64.zip,   librocksdbjni-win64.dll,         win/amd64/,      4d5a.*"
    })
    void anArchiveIsSmallAndHasOnlyTheNativeCodeOfItsPlatform(String ending, String rocksDb, String zstd, String magic)
            throws Exception {
        assumeThat(ending)
                .as("a platform of -Darchives.platforms")
                .containsPattern(System.getProperty("archives.platforms", ".*"));
        Path archive = Installation.archive(CHECKOUT, ending);
        assertThat(Files.size(archive)).isLessThan(ARCHIVE_BYTES_MAX);

        boolean windows = ending.endsWith(".zip");
        try (Terminal terminal = new Terminal(folder, System.getenv())) {
            String jarTool = System.getProperty("java.home") + "/bin/jar";
            succeed(terminal, (windows ? "'" + jarTool + "'" : "tar") + " xf '" + archive + "' && mv revtree-* home");
            assertThat(succeed(terminal, "od -An -tx1 -N20 home/lib/protoc* | tr -d ' \\n'"))
                    .as("the beginning of protoc")
                    .matches(magic);
        }
        Path home = folder.resolve("home");
        assertThat(nativeCode(home.resolve("lib/revtree.jar"))).isEmpty();
        assertThat(nativeCode(home.resolve("lib/native.jar")))
                .satisfiesExactlyInAnyOrder(
                        name -> assertThat(name).isEqualTo(rocksDb),
                        name -> assertThat(name).startsWith(zstd));
        assertThat(List.of(
                        windows ? "bin/revtree.cmd" : "bin/revtree",
                        "completions/revtree.bash",
                        "completions/revtree.fish",
                        "completions/_revtree",
                        "share/ansible/ansible.cfg",
                        "licenses/NOTICE",
                        "licenses/THIRD-PARTY.txt",
                        "licenses/THIRD-PARTY-LICENSES.txt",
                        "LICENSE",
                        "README.md",
                        "docs/tutorial.md"))
                .allSatisfy(name -> assertThat(home.resolve(name)).isNotEmptyFile());
    }

    @Test
    void theArchiveHasAllThatItsDockerfileCopies() throws Exception {
        Path home = Installation.unpack(folder).home();

        assertThat(Files.readAllLines(home.resolve("dist/deploy/Dockerfile")))
                .filteredOn(line -> line.startsWith("COPY "))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(home.resolve(line.replaceAll(".* (\\S+) \\S+", "$1")))
                        .exists());
        assertThat(home.resolve("dist/deploy/revtree")).isExecutable();
        assertThat(home.resolve("dist/deploy/ready")).isExecutable();
        assertThat(home.resolve("dist/deploy/backup")).isExecutable();
    }

    @Test
    void theScriptsForAnsibleAreExecutable() throws Exception {
        Path scripts = Installation.unpack(folder).home().resolve("share/ansible");

        assertThat(scripts.resolve("convert")).isExecutable();
        assertThat(scripts.resolve("inventory")).isExecutable();
    }

    private static List<String> nativeCode(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.matches(NATIVE_CODE))
                    .toList();
        }
    }

    @Test
    @Tag("full")
    void theUnpackedArchiveRunsTheDemoAndServesTheWebInterface() throws Exception {
        runsTheDemoAndServesTheWebInterface(Installation.unpack(folder));
    }

    /** {@code .ci/run --full} clones the checkout by a file URL, and builds the clone. */
    @Test
    @Tag("full")
    void aCloneBuildsAnArchiveThatDoesTheSame() throws Exception {
        String named = System.getProperty("revtree.it.clone");
        assumeThat(named)
                .as("-Drevtree.it.clone=FOLDER, where mvn package has run")
                .isNotNull();
        Path clone = Path.of(Objects.requireNonNull(named));
        Installation installation = Installation.unpack(Installation.archive(clone), folder);
        runsTheDemoAndServesTheWebInterface(installation);
        try (Terminal terminal = new Terminal(folder, installation.environment())) {
            assertThat(succeed(
                            terminal, "'" + clone + "/revtree' ls /devices --count --store rocksdb:revtree-demo/store"))
                    .isEqualTo("1000\n");
        }
    }

    private void runsTheDemoAndServesTheWebInterface(Installation installation) throws Exception {
        try (Terminal terminal = new Terminal(folder, installation.environment())) {
            assertThat(succeed(terminal, "revtree demo"))
                    .contains("\n$ revtree init", "# All checks passed")
                    .doesNotContain("The target was");

            LoginLink.open(
                    terminal.startAndReadLine("revtree serve --listen 127.0.0.1:0 --store rocksdb:revtree-demo/store"),
                    "/v1/tree/devices/onu-07-11",
                    "\"vlan\": 300");
            terminal.stopCommand();
        }
    }

    @Test
    void theCommandNeedsOnlyJavaAndWorksThroughALink() throws Exception {
        try (Terminal terminal =
                new Terminal(folder, Installation.unpack(folder).environment())) {
            succeed(terminal, """
                    mkdir bin && ln -s "$REVTREE_HOME/bin" linked && ln -s ../linked/revtree bin/rt && JAVA="$(command -v java)" &&
                    ln -s "$(command -v dirname)" "$(command -v readlink)" "$(command -v ln)" "$(command -v rm)" bin && PATH="$PWD/bin"\
                    """);
            assertThat(terminal.run("rt --version"))
                    .isEqualTo(new Terminal.Result(
                            "revtree: no java found: install Java 25 or newer, or set JAVA_HOME to it\n", 127));

            // Each of the three native parts: protoc, RocksDB and zstd.
            succeed(terminal, """
                    ln -s "$JAVA" bin && export REVTREE_STORE=rocksdb:store EXAMPLE="$REVTREE_HOME/examples/src/main" &&
                    rt init --schema "$EXAMPLE/proto/access/network.proto" --root access.Network &&
                    rt compress && rt import "$EXAMPLE/resources/access/inventory.json"\
                    """);
            assertThat(succeed(terminal, "rt ls /devices --count")).isEqualTo("1000\n");

            succeed(terminal, """
                    rt schema --dir protos && "$REVTREE_HOME/lib/protoc" -I protos --java_out=. protos/network.proto\
                    """);
            succeed(terminal, "rm -r bin"); // JUnit would warn that it leaves the targets of the links
        }
    }

    @Test
    @Tag("full")
    void laterCallsUseAnArchiveOfClassesInTheCacheOfTheUser() throws Exception {
        Installation installation = Installation.unpack(folder);
        Path classes = folder.resolve(".cache/revtree/" + installation.home().getFileName() + ".jsa");
        try (Terminal terminal = new Terminal(folder, installation.environment())) {
            succeed(terminal, "unset XDG_CACHE_HOME; revtree --version && revtree --version");
            Eventually.holds(
                    "the archive of classes is made",
                    Duration.ofMinutes(20),
                    () -> Files.exists(classes) && Files.notExists(Path.of(classes + ".new")));

            assertThat(succeed(terminal, "REVTREE_JAVA_OPTS=-Xlog:class+load revtree --version"))
                    .contains("io.revtree.cli.Main source: shared objects file");
            assertThat(succeed(terminal, "ls -ld .cache/revtree")).startsWith("drwx------");
        }
    }

    private static String succeed(Terminal terminal, String command) throws IOException, InterruptedException {
        Terminal.Result result = terminal.run(command);
        assertThat(result.exitCode()).as("%s%n%s", command, result.output()).isZero();
        return result.output();
    }
}
