package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the steps of the manual for removing a secret from the history. */
class SecretRemovalTest {

    private static final Path PAGE = Path.of("../docs/removing-secrets.md");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");
    private static final String PASSWORD = "hunter2-was-committed";

    @TempDir
    private Path folder;

    @Test
    void theStepsOfTheManualRemoveAPasswordWhateverLedToIt() throws IOException {
        Path inventory = folder.resolve("inventory");
        CommandLineRun cli = new CommandLineRun(folder)
                .with("REVTREE_STORE", "rocksdb:" + inventory)
                .initSmall();
        cli.run("branch", "older").succeeds();
        cli.run("add", "/adapters", "id=olt-xgs", "vendor=" + PASSWORD).commit();
        cli.run("tag", "before-upgrade").succeeds();
        cli.run("tag", "moved").succeeds();
        for (String branch : List.of("rollout", "deleted")) {
            cli.run("branch", branch).succeeds();
            cli.run("set", "/", "name=" + branch, "--branch", branch).commit();
        }
        cli.run("branch", "-d", "deleted").succeeds();
        cli.run("tag", "moved", "older").succeeds();
        try (KvStore store = KvStores.open("rocksdb:" + inventory);
                ConfigRoot root = ConfigRoot.load(store)) {
            var unused = root.pin("main", Duration.ofDays(1));
        }
        assertThat(filesWithPassword(inventory)).isPositive();

        for (String line : Files.readAllLines(PAGE)) {
            if (line.startsWith("./revtree ")) {
                cli.run(arguments(line)).succeeds();
            }
        }

        Path clean = folder.resolve("clean");
        assertThat(filesWithPassword(clean)).isZero();
        cli.with("REVTREE_STORE", "rocksdb:" + clean).run("verify").succeeds();
        assertThat(cli.run("get", "/adapters/olt-xgs").out()).contains("Acme");
        assertThat(cli.run("branch").lines()).hasSize(2);
    }

    private String[] arguments(String line) {
        return WORD.matcher(line.split(" #", 2)[0])
                .results()
                .skip(1)
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .map(word -> word.replace("rocksdb:./", "rocksdb:" + folder + "/"))
                .toArray(String[]::new);
    }

    private static long filesWithPassword(Path store) {
        try (Stream<Path> files = Files.walk(store)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> read(file).contains(PASSWORD))
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
