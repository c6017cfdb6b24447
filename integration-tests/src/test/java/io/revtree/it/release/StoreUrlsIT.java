package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Store URLs")
class StoreUrlsIT {

    static Stream<Release> releases() {
        return Release.all().stream()
                .filter(release -> release.isLastWith(later -> later.hasLinesOf(release, "urls.txt")));
    }

    @ParameterizedTest(name = "every scheme and option of release {0} is accepted")
    @MethodSource("releases")
    void everySchemeAndOptionOfAReleaseIsStillAccepted(Release release) {
        assertThat(StoreUrls.ofThisBuild()).containsAll(release.readLines("urls.txt"));
    }
}
