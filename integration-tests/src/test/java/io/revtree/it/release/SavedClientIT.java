package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts a service from the cache that the client of a release has left. */
@DisplayName("Service of release")
class SavedClientIT {

    @TempDir
    private Path folder;

    static List<Release> releases() {
        return Release.since("0.5");
    }

    @ParameterizedTest(name = "{0}: it starts from its cache without a server")
    @MethodSource("releases")
    void aServiceStartsFromAnEarlierCache(Release release) throws Exception {
        assertThat(new SavedClient(release, folder).readCache())
                .containsExactly(
                        "whole: Jyväskylä MODE_OFF A [-1, 1]",
                        "without children: Jyväskylä MODE_OFF A []",
                        "own: 1600",
                        "sealed: true");
    }
}
