package io.revtree.tink;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.revtree.Keyring;
import io.revtree.SecretException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how key files are written and read. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
class KeyringTest {

    @TempDir
    private Path folder;

    private Path file;
    private Keyring keyring;
    private String id;

    @BeforeEach
    void generate() {
        file = folder.resolve("tree.key");
        keyring = Keyring.generate(file);
        id = Keyring.idOf(keyring.publicKey());
    }

    @Test
    void aNewFileIsForItsOwnerAlone() throws IOException {
        assertThat(mode()).isEqualTo("rw-------");
        assertThat(Keyring.read(file).publicKey()).isEqualTo(keyring.publicKey());
        assertThat(keyring).hasToString("Keyring[" + file + ": " + id + "]");
        assertThat(keyring.find(id)).hasToString(keyring.publicKey());
    }

    @Test
    void anIdIsTheBeginningOfAHash() {
        assertThat(Keyring.idOf("abc")).isEqualTo("ba7816bf");
    }

    @Test
    void generatingNeverOverwrites() throws IOException {
        Path dangling = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("elsewhere"));

        assertFails(() -> Keyring.generate(file), "never overwritten");
        assertFails(() -> Keyring.generate(dangling), "never overwritten");
        assertFails(() -> Keyring.generate(folder.resolve("a/b")), "its folder does not exist");
        assertThat(Keyring.read(file).publicKey()).isEqualTo(keyring.publicKey());
    }

    @Test
    void aNewKeyJoinsTheOlderOnes() throws IOException {
        Keyring newer = keyring.withNewKey();

        assertThat(newer.publicKey())
                .isNotEqualTo(keyring.publicKey())
                .isEqualTo(Keyring.read(file).publicKey());
        assertThat(newer.find(id)).isNotNull();
        assertThat(mode()).isEqualTo("rw-------");
        assertThat(folder.toFile().list()).containsExactly("tree.key");
    }

    @Test
    void aNewKeyGoesThroughALinkAndKeepsTheMode() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), file.getFileName());
        chmod("r--------");

        String newest = Keyring.read(link).withNewKey().publicKey();

        assertThat(link).isSymbolicLink();
        assertThat(Keyring.read(file).publicKey()).isEqualTo(newest);
        assertThat(mode()).isEqualTo("r--------");
    }

    @Test
    void aKeyThatRootAddsLeavesTheFileToItsOwner() throws IOException {
        assumeTrue(isRoot());
        Files.setAttribute(file, "unix:uid", 10001);

        keyring.withNewKey();

        assertThat(Files.getAttribute(file, "unix:uid")).isEqualTo(10001);
    }

    @Test
    void concurrentCallsLoseNoKey() throws Exception {
        ConcurrentLinkedQueue<String> added = new ConcurrentLinkedQueue<>();
        Callable<Boolean> add = () -> {
            try {
                return added.add(keyring.withNewKey().publicKey());
            } catch (SecretException e) {
                assertThat(e).hasMessageContaining("locked by another program");
                return false;
            }
        };
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            int landed = 0;
            for (Future<Boolean> call : threads.invokeAll(Collections.nCopies(24, add))) {
                landed += call.get() ? 1 : 0;
            }
            assertThat(Keyring.read(file).toString().split(", ", -1)).hasSize(landed + 1);
        } finally {
            threads.shutdown();
        }
        assertThat(added).isNotEmpty().doesNotHaveDuplicates().allMatch(key -> keyring.find(Keyring.idOf(key)) != null);
    }

    @Test
    void aCrashLeavesTheKeysAndALockFileThatTheNextCallNames() throws IOException {
        Path lock = Files.writeString(folder.resolve("tree.key.lock"), "{\"primary");

        assertFails(keyring::withNewKey, "delete " + lock.toRealPath());

        Files.delete(lock);
        assertThat(keyring.withNewKey().find(id)).isNotNull();
    }

    @Test
    void aFileThatWasDamagedMeanwhileIsNotReplaced() throws IOException {
        Files.writeString(file, "{");

        assertFails(keyring::withNewKey, "damaged");
        assertThat(file).hasContent("{");
        assertThat(folder.toFile().list()).containsExactly("tree.key");
    }

    @Test
    void aRunningProgramFindsAKeyThatAnotherHasAdded() {
        String added = Keyring.read(file).withNewKey().publicKey();

        assertThat(keyring.find(Keyring.idOf(added))).isNotNull();
        assertThat(keyring.find("00000000")).isNull();
    }

    @Test
    void aRunningProgramKeepsItsKeysWhenTheFileIsDeletedOrReplaced() throws IOException {
        Files.delete(file);
        assertThat(keyring.find("00000000")).isNull();
        assertThat(keyring.find(id)).isNotNull();

        Files.createFile(file);
        assertFails(() -> keyring.find("00000000"), "");
        assertThat(keyring.find(id)).isNotNull();
    }

    @ParameterizedTest
    @CsvSource({"rw-r--r--,read", "rw-r-----,read", "r-----r--,read", "rw--w----,written", "rw-----w-,written"})
    void aFileThatIsOpenToOthersIsRefused(String mode, String access) throws IOException {
        chmod(mode);

        assertFails(() -> Keyring.read(file), access + " by others (" + mode + "); run `chmod 600 " + file + "`");
    }

    @Test
    void onlyRootHandsAFileToAGroup() throws IOException {
        chmod("r--r-----");
        if (isRoot()) {
            assertThat(Keyring.read(file).find(id)).isNotNull();
            Files.setAttribute(file, "unix:uid", 10001);
        }
        assertFails(() -> Keyring.read(file), "read by others");
    }

    @Test
    void aFileSystemWithoutPermissionsIsNotChecked() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("keys.zip"), Map.of("create", "true"))) {
            Path copy = Files.write(zip.getPath("tree.key"), Files.readAllBytes(file));

            assertThat(Keyring.read(copy).find(id)).isNotNull();
        }
    }

    @Test
    void aWrongFileIsNamedWithItsFault() throws IOException {
        String good = Files.readString(file);
        assertFails(() -> Keyring.read(folder.resolve("absent")), "absent does not exist");
        assertFails(() -> Keyring.read(folder), "it is a folder");
        assertRefused(" \n", "it is empty");
        assertRefused(" ".repeat(1 << 21), "larger than 1 MiB");
        assertRefused(keyring.publicKey() + "\n", "it holds a public key");
        assertRefused("-----BEGIN PRIVATE KEY-----", "not a keyset");
        assertRefused("{}", "not a keyset");
        assertRefused("[".repeat(100_000), "not a keyset");
        assertRefused(good.substring(0, good.length() - 20), "not a keyset");
        // With their quotes, since the random key's Base64 can have the same letters.
        assertRefused(good.replace("\"ENABLED\"", "\"DISABLED\""), "not a keyset");
        assertRefused(good.replace("\"RAW\"", "\"TINK\""), "another type");
    }

    @Test
    void aPublicKeyIsNamedAsSuchAlsoWhereOthersCanReadIt() throws IOException {
        chmod("rw-r--r--");

        assertRefused(keyring.publicKey() + "\n", "it holds a public key");
    }

    @Test
    void theEncodingsOfWindowsAreRead() throws IOException {
        String text = "\uFEFF" + Files.readString(file).replace(",", ",\r\n") + "\r\n";
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            Files.write(file, text.getBytes(charset));

            assertThat(Keyring.read(file).withNewKey().find(id))
                    .as("%s", charset)
                    .isNotNull();
        }
    }

    @Test
    void aPipeIsReadOnce() throws IOException, InterruptedException {
        Path pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Process writer = new ProcessBuilder("cp", file.toString(), pipe.toString()).start();
        try {
            Keyring piped = Keyring.read(pipe);

            assertThat(piped.find(id)).isNotNull();
            assertThat(piped.find("00000000")).isNull();
            assertFails(piped::withNewKey, "not a regular file");
        } finally {
            writer.destroy();
        }
    }

    private void assertRefused(String content, String problem) throws IOException {
        Files.writeString(file, content);
        assertFails(() -> Keyring.read(file), problem);
    }

    /** Asserts a failure with nothing in it that is as long as a key in base64. */
    private void assertFails(ThrowingCallable call, String problem) {
        assertThatExceptionOfType(SecretException.class)
                .isThrownBy(call)
                .withMessageStartingWith("the key file " + folder)
                .withMessageContaining(problem)
                .withNoCause()
                .satisfies(e -> assertThat(String.valueOf(e.getMessage()).replace(folder.toString(), ""))
                        .doesNotContainPattern("[A-Za-z0-9+/]{30}"));
    }

    private boolean isRoot() throws IOException {
        return Files.getAttribute(folder, "unix:uid").equals(0);
    }

    private String mode() throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private void chmod(String mode) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }
}
