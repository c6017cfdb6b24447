package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Keyring;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.server.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that come after the schema: {@code import --extend}, and the refusals and warnings of the other ways. */
@Tag("ci")
class ExtendingImportTest {
    @TempDir
    private Path folder;

    private CommandLineRun local;
    private Path key;

    @BeforeEach
    void makeKey() {
        local = new CommandLineRun(folder);
        key = folder.resolve("key");
        Keyring.generate(key);
    }

    private static Result run(CommandLineRun shell, Object... words) {
        return shell.run(Stream.of(words).map(String::valueOf).toArray(String[]::new));
    }

    private static Result done(CommandLineRun shell, Object... words) {
        Result result = run(shell, words);
        assertThat(result.code())
                .as("%s: %s%s", result.command(), result.out(), result.err())
                .isZero();
        return result;
    }

    private String refusal(CommandLineRun shell, Object... words) {
        String log = done(shell, "log").out();
        Result result = run(shell, words);
        assertThat(result.code()).as(result.command()).isNotZero();
        assertThat(done(shell, "log").out()).isEqualTo(log);
        return result.err();
    }

    /** Returns a directory d with one file. */
    private Path directory(String name, String yaml) {
        return Objects.requireNonNull(
                local.file(name + "/d/" + name + ".yaml", yaml).getParent());
    }

    private String inferred(Path directory) {
        return done(local, "infer", directory).out();
    }

    private void load(String yaml) {
        Path files = directory("b", yaml);
        done(local, "init", "--schema", local.file("s.proto", inferred(files)), "--root", "config.Root");
        done(local, "import", files, "/d");
    }

    private static String value(CommandLineRun shell, String path, String field) {
        return done(shell, "get", path, "--field", field).out().strip();
    }

    private ServedStore serve() throws IOException {
        return new ServedStore(
                local, local.file("access.yaml", "rules: [{who: ['token:walt'], read: ['/**'], write: ['/**']}]"));
    }

    @Test
    void eachKindOfInputBringsItsFieldsInOneCommit() {
        load("{mtu: 1500, site: faro}");
        extendByEachKind(local);
        assertThat(done(local, "export", "/d/s", "--reveal", "--key-file", key).out())
                .contains("hunter2");
        done(local, "verify");
    }

    @Test
    void throughAServerOnlyAnAdminExtends() throws IOException {
        load("{mtu: 1500, site: faro}");
        try (ServedStore served = serve()) {
            CommandLineRun walt = served.shell("walt", Role.WRITE);
            assertThat(refusal(walt, "import", directory("w", "{role: x}"), "/d", "--extend"))
                    .contains("admin");
            done(walt, "import", directory("w", "{mtu: 1}"), "/d", "--extend");
            extendByEachKind(served.shell("anna", Role.ADMIN));
        }
    }

    private void extendByEachKind(CommandLineRun shell) {
        extend(shell, directory("a", "{mtu: 9000, role: spine}"), "/d", "/d/a", "role", "spine");
        extend(shell, local.file("c.yaml", "{name: c, rack: r7}"), "/d/c", "/d/c", "rack", "r7");
        extend(shell, local.file("d.csv", "name,owner\nb,noc\ne,lab\n"), "/d", "/d/b", "owner", "noc");
        extend(shell, local.file("t.csv", "name,peer\nl1,ap1\n"), "/t", "/t/l1", "peer", "ap1");
        extend(shell, local.file("l.yaml", "[{zone: dmz}]"), "/l", "/l/0", "zone", "dmz");
        assertThat(value(shell, "/d/b", "site")).isEqualTo("faro");

        Path secret = directory("s", "{password: hunter2}");
        assertThat(refusal(shell, "import", secret, "/d", "--extend")).contains("--seal-with");
        assertThat(done(shell, "import", secret, "/d", "--extend", "--seal-with", key, "--dry-run")
                        .toString())
                .doesNotContain("hunter2");
        done(shell, "import", secret, "/d", "--extend", "--seal-with", key);
        assertThat(value(shell, "/d/s", "password")).startsWith("revtree:sealed:");
    }

    private void extend(CommandLineRun shell, Path input, String path, String node, String field, String value) {
        assertThat(refusal(shell, "import", input, path)).contains("import --extend");
        String before = done(shell, "export").out();
        Result preview = done(shell, "import", input, path, "--extend", "--dry-run");
        assertThat(preview.out()).containsPattern("[+] (field|children) config").contains(node, value);

        done(shell, "import", input, path, "--extend", "--expect", preview.changeId());

        assertThat(value(shell, node, field)).isEqualTo(value);
        assertThat(done(shell, "export", "--at", "main~1").out()).isEqualTo(before);
        assertThat(done(shell, "show", "main").out())
                .containsPattern("[+] (field|children) config")
                .contains(value);
        assertThat(done(shell, "import", input, path, "--extend").out()).isEmpty();
    }

    @Test
    void importsAtOnceEachKeepTheirOwnField() throws IOException {
        load("{mtu: 1500}");
        List<String> names = List.of("role", "rack", "site", "zone");
        try (ServedStore served = serve()) {
            CommandLineRun anna = served.shell("anna", Role.ADMIN);
            names.stream()
                    .map(name -> CompletableFuture.runAsync(
                            () -> done(anna, "import", directory(name, name + ": x" + name), "/d", "--extend"),
                            task -> new Thread(task).start()))
                    .toList()
                    .forEach(CompletableFuture::join);

            names.forEach(name -> assertThat(value(anna, "/d/" + name, name)).isEqualTo("x" + name));
        }
    }

    @Test
    void branchesThatGaveOneNumberToDifferentFieldsDoNotMerge() {
        load("{mtu: 1500}");
        done(local, "branch", "side");
        done(local, "import", directory("a", "role: spine"), "/d", "--extend");
        done(local, "import", directory("c", "rack: r7"), "/d", "--extend", "--branch", "side");

        assertThat(refusal(local, "merge", "side")).contains("one number", "rack");
    }

    @Test
    void aWiderTypeIsRefusedWithItsCommands() {
        load("{mtu: 1500}");

        assertThat(refusal(local, "import", directory("a", "{mtu: [1], role: x}"), "/d", "--extend"))
                .contains("infer --extend", "migrate --schema", "repeat the import");
    }

    @Test
    void aPlainImportWarnsOfAnUnmarkedSecret() {
        load("{url: 'https://db.example'}");

        assertThat(done(local, "import", directory("a", "url: https://u:hunter2@db.example"), "/d")
                        .err())
                .contains("likely secrets", "url")
                .doesNotContain("hunter2");
    }

    @Test
    void aPasswordInAMixedPlaceIsSealedAndTheNumbersBesideItKeepTheirTypes() {
        Path files = directory("a", "config: {password: hunter2, port: 80, tls: false, pin: 918273645}");
        local.file("a/d/b.yaml", "config: ''");
        done(
                local,
                "init",
                "--schema",
                local.file("s.proto", inferred(files)),
                "--root",
                "config.Root",
                "--seal-with",
                key);

        done(local, "import", files, "/d");

        assertThat(done(local, "export").out()).doesNotContain("hunter2", "918273645");
        assertThat(done(local, "export", "--reveal", "--key-file", key).out())
                .contains("\"port\": 80", "\"tls\": false", "\"pin\": 918273645");
    }

    @Test
    void withoutPlainSpellingEachSuchNumberIsNamedByFileAndLine() throws IOException {
        Path files = directory("a", "config:\n  password: x\n  pin: 918273645\n  on: [false]\n");
        local.file("a/d/b.yaml", "config: 7");
        String proto = inferred(files).replaceFirst("option .*plain_spelling.*", "");
        done(local, "init", "--schema", local.file("s.proto", proto), "--root", "config.Root", "--seal-with", key);

        assertThat(refusal(local, "import", files, "/d"))
                .contains("a.yaml:3:", "a.yaml:4:", "b.yaml:1:", "3 errors")
                .doesNotContain("918273645");
        try (ServedStore served = serve()) {
            assertThat(refusal(served.shell("walt", Role.WRITE), "import", files, "/d"))
                    .contains("a.yaml:3:", "3 errors");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"schema", "migrate"})
    void aSchemaThatWasInferredAnewMovesNoValue(String command) {
        load("{mtu: 1500, site: faro, 站点: x}");
        String stamped = inferred(directory("a", "{mtu: 9000, role: spine, 站点: x}"));
        String unstamped = inferred(directory("a", "{mtu: 9000, site: y, 角色: spine, 站点: x}"))
                .replaceAll("//.*", "");
        String shifted = inferred(directory("a", "{mtu: 9000, role: spine, site: y, 站点: x}"));

        assertThat(refusal(local, command, "--schema", local.file("s.proto", stamped)))
                .contains("site to role", "--extend");
        assertThat(refusal(local, command, "--schema", local.file("s.proto", unstamped)))
                .contains("站点 to 角色");
        assertThat(refusal(local, command, "--schema", local.file("s.proto", shifted)))
                .contains("--extend")
                .doesNotContain("has freed");

        String edited = inferred(folder.resolve("b/d")).replace(" site ", " place ");
        done(local, command, "--schema", local.file("s.proto", edited));
        assertThat(value(local, "/d/b", "place")).isEqualTo("faro");
    }
}
