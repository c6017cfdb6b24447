package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code keygen}, {@code rekey} and the ways to name a key file. */
@Timeout(300)
@Tag("ci")
class KeysTest {

    private static final String DEVICE = "/devices/olt-1";

    @TempDir
    private Path folder;

    private CommandLineRun revtree;
    private String key;

    @BeforeEach
    void name() {
        revtree = new CommandLineRun(folder);
        key = folder.resolve("inventory.key").toString();
    }

    private void initWithSecret() {
        Keyring.generate(Path.of(key));
        revtree.initSmall();
        done("schema", "--secret", "access.Device.snmp_community", "--seal-with", key);
        done("set", DEVICE, "snmp_community=hunter2");
    }

    private CommandLineRun.Result done(String... args) {
        CommandLineRun.Result result = revtree.run(args);
        assertThat(result.code()).as("%s: %s", result.command(), result.err()).isZero();
        return result;
    }

    private String newestId() {
        return Keyring.idOf(Keyring.read(Path.of(key)).publicKey());
    }

    private String revealed(String revision) {
        return done("get", DEVICE, "--reveal", "--key-file", key, "--at", revision)
                .out();
    }

    @Test
    void keygenPrintsThePublicKeyAndNeverOverwrites() {
        CommandLineRun.Result made = done("keygen", key);

        revtree.run("keygen", key).fails(1, "never overwritten");
        revtree.run("keygen", "-").fails(2, "never prints a private key");
        assertThat(made.out()).isEqualTo(Keyring.read(Path.of(key)).publicKey() + "\n");
        assertThat(made.err()).contains(newestId(), "without the key, the secrets are lost", "--seal-with " + key);
        assertThat(revtree.store()).doesNotExist();
    }

    @Test
    void theExamplesOfTheManualRotateAKeyAndReplaceALostOne() throws IOException {
        initWithSecret();

        assertThat(runBlock("$ revtree rekey").get(0)).startsWith("main would go from the key");
        assertThat(revealed("main")).contains("hunter2");
        Files.delete(Path.of(key));
        assertThat(runBlock("revtree keygen new.key\n").get(2)).contains(DEVICE, "snmp_community");

        key = folder.resolve("new.key").toString();
        assertThat(revealed("main")).contains("an0ther");
        done("rekey", "--dry-run", "--key-file", key);
    }

    /** Runs the block of the manual that begins with a text, and returns the output of each command. Only a dry run may fail. */
    private List<String> runBlock(String line) throws IOException {
        String block = Arrays.stream(
                        Files.readString(Path.of("../docs/guides/keys.md")).split("```\\w*\n", -1))
                .filter(part -> part.startsWith(line))
                .findFirst()
                .orElseThrow();
        List<String> printed = new ArrayList<>();
        for (String command : block.replace("$ ", "")
                .lines()
                .filter(each -> each.startsWith("revtree "))
                .toList()) {
            String[] args = Arrays.stream(command.split(" (?=[^']*('[^']*')?$)", -1))
                    .skip(1)
                    .map(word -> word.endsWith(".key") ? folder.resolve(word).toString() : word)
                    .toArray(String[]::new);
            printed.add((command.contains("--dry-run") ? revtree.run(args) : done(args)).out());
        }
        return printed;
    }

    @Test
    void rekeySealsEachBranchWithTheSameNewKeyAndHistoryStaysReadable() throws IOException {
        initWithSecret();
        done("branch", "rollout");
        String retired = newestId();
        String before = Files.readString(Path.of(key));

        revtree.run("rekey", "--key-file", key, "--dry-run")
                .prints("main would go from the key " + retired + " to a new key");
        assertThat(Path.of(key)).hasContent(before);
        assertThat(done("get", DEVICE, "--format", "json").out()).contains("sealed:" + retired);

        String notes = done("rekey", "--key-file", key).err();
        String added = newestId();
        assertThat(notes)
                .contains("has the new key " + added, retired + " to " + added, "rollout", "export them again");
        assertThat(revealed("main")).contains("hunter2");
        assertThat(revealed("main~1")).contains("hunter2");

        assertThat(done("rekey", "--key-file", key, "--branch", "rollout").err())
                .doesNotContain("new key", "these branches");
        assertThat(newestId()).isEqualTo(added);
        assertThat(done("export", "--branch", "rollout").out())
                .contains("sealed:" + added)
                .doesNotContain("sealed:" + retired);
    }

    @Test
    void rekeyLeavesALostSecretOnlyOnRequestAndASecondTryTakesTheSameKey() {
        initWithSecret();
        key = Keyring.generate(folder.resolve("new.key")).file().toString();
        done("schema", "--seal-with", key, "--keep-violations");

        CommandLineRun.Result refused = revtree.run("rekey", "--key-file", key);
        String added = newestId();

        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.out()).contains(DEVICE, "snmp_community");
        assertThat(done("rekey", "--key-file", key, "--keep-violations").err()).contains(" to " + added);
    }

    @Test
    void theFileOfAnotherTreeIsRefusedAndGetsNoKey() {
        initWithSecret();
        String wanted = newestId();
        key = Keyring.generate(folder.resolve("other.key")).file().toString();
        String other = newestId();

        revtree.run("rekey").fails(2, "--key-file");
        revtree.run("rekey", "--key-file", key).fails(1, "lacks the key " + wanted);
        revtree.run("serve", "--listen", "127.0.0.1:0", "--key-file", key).fails(1, "lacks the key " + wanted);
        revtree.run("get", DEVICE, "--reveal", "--key-file", key).fails(1, wanted);
        assertThat(done("set", DEVICE, "vlan=9", "--key-file", key).err()).contains("lacks the key " + wanted);
        assertThat(newestId()).isEqualTo(other);
    }

    @Test
    void anUnusableFileInTheVariableStopsOnlyTheCommandsThatNeedIt() throws IOException {
        initWithSecret();
        revtree.with("REVTREE_KEY_FILE", key);
        revtree.run("set", DEVICE, "snmp_community=hunter2").isNote("nothing changed");
        Files.setPosixFilePermissions(Path.of(key), PosixFilePermissions.fromString("rw-r--r--"));

        revtree.run("get", DEVICE).succeeds();
        assertThat(done("set", DEVICE, "vlan=9").err()).contains("REVTREE_KEY_FILE is ignored", "chmod 600");
        revtree.run("set", DEVICE, "vlan=8", "--key-file", key).fails(1, "chmod 600");
        revtree.run("get", DEVICE, "--reveal").fails(1, "chmod 600");
        revtree.run("serve", "--listen", "127.0.0.1:0").fails(1, "chmod 600");
    }

    @Test
    void aTreeWithoutSecretsIgnoresTheVariable() {
        revtree.init().with("REVTREE_KEY_FILE", key).run("set", "/", "name=lab").commit();

        Keyring.generate(Path.of(key));
        revtree.run("rekey").fails(1, "has no key yet", "--seal-with");
    }

    @Test
    void commandsThatSealManySecretsShowTheirProgress() {
        initWithSecret();
        done("rm", "/devices/olt-1");
        revtree.withConstantProgress();
        List<String> devices = new ArrayList<>();
        StringBuilder table = new StringBuilder("id,snmp_community\n");
        for (int i = 0; i < 40; i++) {
            devices.add("{\"id\": \"olt-" + i + "\", \"vlan\": 7, \"snmp_community\": \"first\"}");
            revtree.file("devices/olt-" + i + ".json", devices.get(i));
            table.append("olt-").append(i).append(",second\n");
        }

        assertThat(List.of(
                        done("import", folder.resolve("devices").toString(), "/devices"),
                        done(
                                "import",
                                revtree.file("all.json", devices.toString()).toString(),
                                "/devices"),
                        done("import", revtree.file("all.csv", table.toString()).toString(), "/devices"),
                        done("set", "/devices/*", "--where", "vlan=7", "snmp_community=third"),
                        done("rekey", "--key-file", key)))
                .allSatisfy(result -> assertThat(result.err()).contains("revtree: 40 secrets sealed\n"));
        assertThat(done("get", "/devices/olt-9", "--reveal", "--key-file", key).out())
                .contains("third");
    }
}
