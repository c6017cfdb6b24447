package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Keyring;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Secrets and their key, as {@code init} and {@code schema} declare, change and print them. */
class SecretOptionsTest {

    private static final String LAB = """
            syntax = "proto3";
            import "revtree/options.proto";
            message Lab { repeated User users = 1 [(revtree.child_node) = {key: "name"}]; }
            message User { string name = 1; string password = 2; %s }
            """;

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void nothingYet() {
        revtree = new CommandLineRun(folder);
    }

    private CommandLineRun.Result init(String fields, String... options) {
        String proto = revtree.file("lab.proto", LAB.formatted(fields)).toString();
        return revtree.run(Stream.concat(Stream.of("init", "--root", "Lab", "--schema", proto), Stream.of(options))
                .toArray(String[]::new));
    }

    private Keyring key(String name) {
        return Keyring.generate(folder.resolve(name));
    }

    private static String file(Keyring key) {
        return key.file().toString();
    }

    @Test
    void theExampleOfTheManualSealsBothFields() throws IOException {
        String manual = Files.readString(Path.of("../docs/reference/secrets.md"));
        String[] blocks = manual.substring(manual.indexOf("## Marking fields")).split("```(proto)?\n", -1);
        revtree.file("lab.proto", "syntax = \"proto3\";\n" + blocks[1]);

        List<CommandLineRun.Result> results = blocks[3]
                .lines()
                .map(line -> revtree.run(Stream.of(line.split(" ", -1))
                        .skip(1)
                        .map(word ->
                                word.startsWith("lab.") ? folder.resolve(word).toString() : word)
                        .toArray(String[]::new)))
                .toList();

        assertThat(results).hasSize(3).allMatch(result -> result.code() == 0);
        assertThat(results.get(1).err()).contains("in plain text: User.token;", "revtree schema --secret marked");
        revtree.run("add", "/users", "name=ann", "password=hunter2", "token=hunter3")
                .succeeds();
        assertThat(revtree.run("export").out()).contains("revtree:sealed:").doesNotContain("hunter");
    }

    @Test
    void aFieldNeedsNoPackageUnlessItsNameIsAmbiguous() {
        String proto = revtree.file(
                        "lab.proto",
                        LAB.formatted("message Db { string pin = 1; } Db db = 3;")
                                + "package lab; message Db { string pin = 1; }")
                .toString();
        revtree.run("init", "--root", "lab.Lab", "--schema", proto, "--seal-with", file(key("lab.key")))
                .succeeds();

        assertThat(revtree.run("schema", "--secret", "User.password").out())
                .contains("lab.User.password = 2: secret is on");
        assertThat(revtree.run("schema", "--no-secret", "User.password").out())
                .contains("lab.User.password = 2: secret is off");
        revtree.run("schema", "--secret", "Db.pin").fails(2, "lab.Db.pin, lab.User.Db.pin");
        revtree.run("schema", "--secret", "/users/* password").fails(2, "lab.User.password");
        revtree.run("schema", "--secret", "User.password", "--no-secret", "lab.User.password")
                .fails(2, "name the same field");
    }

    @Test
    void secretsNeedAKeyOfWhichThePublicPartIsEnough() throws IOException {
        String publicKey = key("lab.key").publicKey();
        String cut = revtree.file("cut.pub", publicKey.substring(0, 40)).toString();
        String whole = Files.writeString(revtree.file("lab.pub", ""), publicKey + "\r\n", StandardCharsets.UTF_16)
                .toString();

        init("", "--secret", "User.password").fails(1, "1 secret and no key", "revtree keygen");
        init("", "--seal-with", cut).fails(1, "cut.pub is not a key file, and it is not a public key");
        init("", "--secret", "a.b", "--no-secret", "a.b").fails(2, "name the same field");
        var created = init(
                "string token = 3 [debug_redact = true]; int32 pin = 4 [debug_redact = true];",
                "--secret",
                "marked",
                "--seal-with",
                whole);

        assertThat(created.err().lines())
                .singleElement()
                .asString()
                .contains("cannot be secrets, and stay in plain text: User.pin", "int32");
        assertThat(revtree.run("schema").out())
                .contains("debug_redact = true, (revtree.secret) = true", "(revtree.sealing_key) = \"" + publicKey);
    }

    @Test
    void markingSealsTheValuesAndTellsWhatStillHasThem() {
        Keyring key = key("lab.key");
        init("").commit();
        revtree.run("add", "/users", "name=ann", "password=hunter2").commit();
        revtree.run("branch", "old").succeeds();
        revtree.run("schema", "--secret", "User.password").fails(1, "revtree keygen");

        var planned = revtree.run("schema", "--secret", "User.password", "--seal-with", file(key), "--dry-run");
        var done = revtree.run(
                "schema", "--secret", "User.password", "--seal-with", file(key), "--expect", planned.changeId());

        assertThat(planned.out().lines())
                .containsExactly(
                        "~ field User.password = 2: secret is on; was off",
                        "~ message Lab: sealing_key is " + Keyring.idOf(key.publicKey()) + "; was none");
        assertThat(done.err())
                .containsSubsequence(
                        "keep any plain values of User.password",
                        "docs/operations/removing-secrets.md",
                        "programs need config-secrets",
                        "other secrets or another key: old;",
                        "export them again");
        assertThat(revtree.run("diff", "main~1", "main").out()).contains("password: secret sealed");
        String sealed = revtree.run("export").out();
        assertThat(planned + " " + done + sealed).contains("revtree:sealed:").doesNotContain("hunter2");

        assertThat(revtree.run("schema", "--no-secret", "User.password").err())
                .contains("User.password", "Sealed values stay sealed");
        assertThat(revtree.run("export").out()).isEqualTo(sealed);
    }

    @Test
    void onlySealWithReplacesTheKeyAndItNeedsTheOldOne() {
        Keyring old = key("old.key");
        Keyring next = key("next.key");
        init("", "--secret", "User.password", "--seal-with", file(old)).commit();
        revtree.run("add", "/users", "name=ann", "password=hunter2").succeeds();
        Path printed = revtree.file("lab.proto", revtree.run("schema").out());

        assertThat(revtree.run("schema", "--seal-with", file(next)).err())
                .contains("needs the key " + Keyring.idOf(old.publicKey()), "--key-file");
        assertThat(revtree.run("schema", "--seal-with", file(next), "--key-file", file(old))
                        .err())
                .contains("export them again");
        Keyring newest = next.withNewKey();
        assertThat(revtree.run("schema", "--seal-with", file(newest)).code()).isZero();

        assertThat(revtree.run("schema", "--schema", printed.toString())
                        .succeeds()
                        .out())
                .doesNotContain("sealing_key");
        assertThat(revtree.run("export").out()).contains("revtree:sealed:" + Keyring.idOf(newest.publicKey()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"undo /users/ann", "undo /users/ann password"})
    @Tag("ci")
    void anUndoPassesOverARekeyAlsoAfterTheMarkIsRemoved(String undo) {
        Keyring key = key("lab.key");
        init("", "--secret", "User.password", "--seal-with", file(key)).commit();
        revtree.run("add", "/users", "name=ann").commit();
        revtree.run("set", "/users/ann", "password=hunter2").commit();
        assertThat(revtree.run("schema", "--seal-with", file(key.withNewKey())).code())
                .isZero();
        assertThat(revtree.run("schema", "--no-secret", "User.password").code()).isZero();

        assertThat(revtree.run(undo.split(" ")).code()).isZero();

        assertThat(revtree.run("export").out()).contains("ann").doesNotContain("password");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aRekeyingWhileSchemaReadsItsFilesIsNotUndone() throws Exception {
        Keyring key = key("lab.key");
        init("", "--secret", "User.password", "--seal-with", file(key)).commit();
        Path set = folder.resolve("lab.desc");
        revtree.run("schema", "--descriptor-set", set.toString()).succeeds();
        Path pipe = folder.resolve("pipe.desc");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();

        var upgrade = CompletableFuture.supplyAsync(
                () -> new CommandLineRun(folder).run("schema", "--schema", pipe.toString()),
                Thread.ofPlatform()::start);
        // The pipe opens when the command has read the stored schema.
        try (OutputStream files = Files.newOutputStream(pipe)) {
            assertThat(revtree.run("rekey", "--key-file", file(key)).code()).isZero();
            Files.copy(set, files);
        }

        assertThat(upgrade.get().code()).isZero();
        assertThat(revtree.run("schema").out())
                .contains(Keyring.read(key.file()).publicKey());
    }

    @Test
    @Tag("ci")
    void sealDropsOnlyAByteOrderMarkAndTheEndOfASingleLine() {
        String key = file(key("lab.key"));
        init("", "--secret", "User.password", "--seal-with", key).commit();
        revtree.run("add", "/users", "name=ann").commit();

        Map.of("\uFEFFone\r\n", "one", "one\ntwo\n", "one\\ntwo\\n", "\uFEFFone\r\ntwo\r\n", "one\\r\\ntwo\\r\\n")
                .forEach((input, json) -> {
                    String text = revtree.runWith(input, "seal", "/users/ann", "password")
                            .out();
                    revtree.run("set", "/users/ann", "password=" + text).succeeds();
                    assertThat(revtree.run("get", "/users/ann", "--reveal", "--key-file", key)
                                    .out())
                            .contains('"' + json + '"');
                });
    }
}
