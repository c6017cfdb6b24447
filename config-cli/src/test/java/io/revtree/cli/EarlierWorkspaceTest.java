package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the folders, plans, keys and other files that an earlier release has written still work. */
@DisabledOnOs(OS.WINDOWS)
class EarlierWorkspaceTest {

    @TempDir
    private Path folder;

    /** Releases 0.1 and 0.2 have no workspace. */
    static List<EarlierRelease> releases() throws IOException {
        return EarlierRelease.all().stream().skip(2).toList();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aScriptHasTheSameResults(EarlierRelease release) throws IOException {
        try (WorkspaceScript script = new WorkspaceScript(Workspace.unpack(release, folder))) {
            for (String line : Files.readAllLines(release.folder().resolve("script.txt"))) {
                JsonObject before = JsonParser.parseString(line).getAsJsonObject();
                JsonObject now = script.run(before.get("line").getAsString());
                assertThat(EarlierRelease.isKept(before, now))
                        .as("%s%nis now%n%s", before, now)
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aSavedLoginIsFound(EarlierRelease release) throws IOException {
        assertThat(Workspace.unpack(release, folder).loginFile().read()).isEqualTo(Workspace.LOGIN);
    }
}
