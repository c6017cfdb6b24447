package io.revtree.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.reconciler.internal.engine.ProgramExit;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the reader of an agent's file finds the state under the given name, and may open it. */
@DisabledOnOs(OS.WINDOWS)
class WantedFileTest {
    private static final LocalDriver.Runner SUCCESS = (input, timeout) -> new ProgramExit(0, "");

    @TempDir
    private Path folder;

    private final List<String> log = new ArrayList<>();

    private static ProgramExit apply(WantedFile file, int wanted, LocalDriver.Runner program)
            throws InterruptedException {
        return new LocalDriver(file, program)
                .apply(
                        JsonParser.parseString("{removed: false, timeout: 30, wanted: " + wanted + "}")
                                .getAsJsonObject(),
                        false)
                .exit();
    }

    private Path deploy(String release) throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve(release)).resolve("a.json"), "shipped");
        Files.deleteIfExists(folder.resolve("current"));
        return Files.createSymbolicLink(folder.resolve("current"), Path.of(release))
                .resolve("a.json");
    }

    @Test
    void aSwitchedLinkIsNoticedAndFollowed() throws Exception {
        Path name = deploy("r1");
        try (WantedFile file = new WantedFile(name, DurableFiles.PRIVATE, log::add)) {
            apply(file, 1, SUCCESS);
            String written = file.digest();
            deploy("r2");
            assertThat(file.digest()).isNotEqualTo(written);
            apply(file, 2, SUCCESS);
            assertThat(name).hasContent("2");
            assertThat(folder.resolve("r1/a.json")).hasContent("1");

            assertThat(apply(
                                    file,
                                    3,
                                    (input, timeout) ->
                                            new ProgramExit(0, deploy("r3").toString()))
                            .output())
                    .contains("switched during the call");
        }
    }

    @Test
    void linksToAMissingFileStayAlsoAfterAFailure() throws Exception {
        Files.createSymbolicLink(Files.createDirectory(folder.resolve("data")).resolve("b.json"), Path.of("c.json"));
        Path name = Files.createSymbolicLink(folder.resolve("a.json"), Path.of("data/b.json"));
        try (WantedFile file = new WantedFile(name, DurableFiles.PRIVATE, log::add)) {
            apply(file, 1, (input, timeout) -> new ProgramExit(1, ""));
            apply(file, 2, SUCCESS);
        }

        assertThat(name).isSymbolicLink();
        assertThat(folder.resolve("data/c.json")).hasContent("2");
    }

    @Test
    void ownerGroupAndModeOutlastTheFileAndTheOption() throws Exception {
        Path name = Files.writeString(folder.resolve("a.json"), "old");
        if (Files.getAttribute(name, "unix:uid").equals(0)) { // only root can give a file away
            Files.setAttribute(name, "unix:uid", 33);
            Files.setAttribute(name, "unix:gid", 34);
        }
        Map<String, Object> owners = Files.readAttributes(name, "unix:uid,gid");
        try (WantedFile file =
                new WantedFile(name, new FileMode.Octal().convert("0640").permissions(), log::add)) {
            apply(file, 1, SUCCESS);
            apply(file, 2, (input, timeout) -> new ProgramExit(1, ""));
        }

        assertThat(name).hasContent("1");
        assertThat(Files.readAttributes(name, "unix:uid,gid")).isEqualTo(owners);
        Files.delete(name);
        try (WantedFile restarted = new WantedFile(name, null, log::add)) {
            apply(restarted, 3, SUCCESS);
        }

        assertThat(Files.readAttributes(name, "unix:uid,gid")).isEqualTo(owners);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(name)))
                .isEqualTo("rw-r-----");
    }

    @Test
    void aFailureWithAnEqualContentNeedsAReloadToo() throws Exception {
        try (WantedFile file = new WantedFile(Files.writeString(folder.resolve("a.json"), "1\n"), null, log::add)) {
            var call = JsonParser.parseString("{removed: false, timeout: 30, wanted: 1}")
                    .getAsJsonObject();

            assertThat(new LocalDriver(file, (input, timeout) -> new ProgramExit(1, ""))
                            .apply(call, false)
                            .needsReload())
                    .isTrue();
        }
    }

    @Test
    void aRefusedRenameNamesMountsAndLeavesNoFiles() throws Exception {
        Path name = folder.resolve("a.json");
        try (WantedFile file = new WantedFile(name, DurableFiles.PRIVATE, log::add)) {
            file.backUp(new JsonObject());
            Files.createDirectory(name); // refuses it as a mount does, which would need privileges
            assertThatThrownBy(() ->
                            file.write(JsonParser.parseString("{\"wanted\": 1}").getAsJsonObject()))
                    .hasMessageContaining("mount the folder instead of the file");
        }

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("a.json", ".a.json.revtree-lock");
    }

    @Test
    void aFaultHasItsReason() {
        assertThat(DurableFiles.describe(new AccessDeniedException("/home/.local")))
                .isEqualTo("cannot use /home/.local (permission denied)");
    }

    @Test
    void aStartLetsReadersInButLocksNoneOut() throws Exception {
        Path name = Files.writeString(folder.resolve("a.json"), "old");
        Files.setPosixFilePermissions(name, DurableFiles.PRIVATE);
        for (String mode : List.of("rw-r--r--", "rw-r-----")) {
            try (WantedFile file = new WantedFile(name, PosixFilePermissions.fromString(mode), log::add)) {
                file.applyMode();
                apply(file, 1, (input, timeout) -> new ProgramExit(1, ""));
            }
        }

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(name)))
                .isEqualTo("rw-r--r--");
        assertThat(log).singleElement().asString().contains("only its owner and group", "chgrp");
    }

    @Test
    void aLostGroupIsLoggedOnce() throws Exception {
        Path name = Files.writeString(folder.resolve("a.json"), "old");
        Files.writeString(DurableFiles.beside(name, "access"), "shop:shop:rw-r-----");
        try (WantedFile file = new WantedFile(name, null, log::add)) {
            file.noteAccess();
            file.noteAccess();
        }

        assertThat(log).singleElement().asString().contains("instead of shop:shop");
    }

    @Test
    void aNewFileForAGroupIsAnnouncedAndALostModeIsAChange() throws Exception {
        Path name = folder.resolve("a.json");
        try (WantedFile file = new WantedFile(name, PosixFilePermissions.fromString("rw-r-----"), log::add)) {
            file.applyMode();
            apply(file, 1, SUCCESS);
            String left = file.digest();
            Files.setPosixFilePermissions(name, DurableFiles.PRIVATE);

            assertThat(file.digest()).doesNotStartWith(left);
            assertThat(log).singleElement().asString().contains("is new", "chgrp");
        }
    }

    @Test
    void aNewPrivateFileIsAnnounced() throws Exception {
        try (WantedFile file = new WantedFile(folder.resolve("a.json"), null, log::add)) {
            file.applyMode();
        }

        assertThat(log).singleElement().asString().contains("is new", "--mode 640");
    }
}
