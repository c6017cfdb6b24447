package io.revtree.cli;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records the command line of a release. It runs only on request, as {@code integration-tests/releases/README.md} describes. */
class ReleaseRecorder {

    /** The events that wait in the saved tree: a commit, eight of proposals, two comments, a rollback, two halts, and two brakes twice. */
    private static final int NOTIFICATIONS = 18;

    @TempDir
    private Path folder;

    private final EarlierRelease release = EarlierRelease.of(System.getProperty("revtree.it.release", "next"));

    @Test
    void recordsTheFilesOfAgents() throws IOException {
        SavedAgents.create(folder, release);
    }

    @Test
    void recordsTheNotifications() throws IOException {
        Files.write(
                release.folder().resolve("notifications.txt"),
                EarlierNotificationsTest.deliver(release, NOTIFICATIONS, folder).stream()
                        .map(JsonObject::toString)
                        .toList());
    }

    @Test
    void recordsAWorkspaceAndAScript() throws IOException {
        Workspace.create(folder.resolve("new"), release);
        try (WorkspaceScript script = new WorkspaceScript(Workspace.unpack(release, folder.resolve("copy")))) {
            List<String> lines = new ArrayList<>();
            for (String line : WorkspaceScript.linesToRecord()) {
                lines.add(script.run(line).toString());
            }
            Files.write(release.folder().resolve("script.txt"), lines);
        }
    }
}
