package io.revtree.it.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The folders that {@code dist/deploy/backup} keeps and deletes. {@link UnitsIT} runs it with the real command. */
@EnabledOnOs(OS.LINUX)
class BackupScriptIT {

    private static final String OLDEST = "2020-01-01T000000Z";
    private static final String OLD = "2020-01-02T000000Z";

    private final Path programs;
    private final Path backups;

    BackupScriptIT(@TempDir Path folder) throws IOException {
        programs = folder;
        backups = Files.createDirectory(folder.resolve("my backups"));
        Path revtree = Files.writeString(folder.resolve("revtree"), """
                #!/bin/sh
                [ "$1" = verify ] && exit ${VERIFY_CODE:-0}
                mkdir "$2" && exit ${CODE:-0}
                """);
        assertThat(revtree.toFile().setExecutable(true)).isTrue();
        create(OLDEST, OLD);
    }

    @Test
    void theOldestBackupAndTheRestOfAKilledRunAreDeleted() throws Exception {
        create("before-upgrade", "unfinished");

        assertThat(run("./backup \"$B\" 2")).isZero();

        assertThat(names()).hasSize(3).contains(OLD, "before-upgrade").doesNotContain(OLDEST, "unfinished");
    }

    @Test
    void theNewBackupStaysAfterTheClockWasSetBack() throws Exception {
        create("2999-01-01T000000Z");

        assertThat(run("./backup \"$B\" 1")).isZero();

        assertThat(names()).hasSize(1).doesNotContain(OLDEST, OLD, "2999-01-01T000000Z");
    }

    @Test
    void theBackupsOfAnotherTreeStayAndTheRunFails() throws Exception {
        assertThat(run("VERIFY_CODE=1 ./backup \"$B\" 1")).isOne();

        assertThat(names()).hasSize(3).contains(OLDEST, OLD);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CODE=3 ./backup \"$B\" 1",
                "flock \"$B\" ./backup \"$B\" 1",
                "./backup \"$B\" 0",
                "./backup \"$B\" ''"
            })
    void aFailedRunChangesNothing(String command) throws Exception {
        assertThat(run(command)).isNotZero();

        assertThat(names()).containsExactlyInAnyOrder(OLDEST, OLD);
    }

    private void create(String... names) throws IOException {
        for (String name : names) {
            Files.createDirectories(backups.resolve(name).resolve("content"));
        }
    }

    private int run(String command) throws IOException, InterruptedException {
        Map<String, String> environment = Map.of("PATH", programs + ":/usr/bin:/bin", "B", backups.toString());
        try (Terminal terminal = new Terminal(Installation.CHECKOUT.resolve("dist/deploy"), environment)) {
            return terminal.run(command).exitCode();
        }
    }

    private List<String> names() throws IOException {
        try (Stream<Path> folders = Files.list(backups)) {
            return folders.map(folder -> folder.getFileName().toString()).toList();
        }
    }
}
