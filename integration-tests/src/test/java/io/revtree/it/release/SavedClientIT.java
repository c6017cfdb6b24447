package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.EarlierLibrary;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a service that was compiled with the client of an earlier release. */
@DisplayName("Service of release")
class SavedClientIT {

    @TempDir
    private Path folder;

    static List<Release> releases() {
        return Release.since("0.5");
    }

    @ParameterizedTest(name = "{0}: it gets the same values with the client of this build")
    @MethodSource("releases")
    void aServiceGetsTheSameValues(Release release) throws Exception {
        assertThat(new SavedClient(release, folder).follow(release.programs()))
                .isEqualTo(release.readLines("client.txt"));
    }

    @ParameterizedTest(name = "{0}: it gets the same values with the client of its release")
    @MethodSource("releases")
    @Tag("ci")
    void anEarlierClientGetsTheSameValues(Release release) throws Exception {
        URL[] programs = {release.folder().resolve("programs.jar").toUri().toURL()};
        try (EarlierLibrary earlier = new EarlierLibrary(release.toString());
                URLClassLoader classes = new URLClassLoader(programs, earlier)) {
            assertThat(new SavedClient(release, folder).follow(classes)).isEqualTo(release.readLines("client.txt"));
        }
    }

    @ParameterizedTest(name = "{0}: it starts from its cache without a server")
    @MethodSource("releases")
    void aServiceStartsFromAnEarlierCache(Release release) throws Exception {
        assertThat(release.readLines("client.txt"))
                .containsSequence(new SavedClient(release, folder).readCache(release.programs()));
    }
}
