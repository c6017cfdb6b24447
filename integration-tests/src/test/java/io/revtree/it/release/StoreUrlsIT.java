package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StoreUrlsIT {

    @Test
    void everySchemeAndOptionOfTheLatestReleaseIsAccepted() {
        assertThat(StoreUrls.ofThisBuild()).containsAll(Release.latest().readLines("urls.txt"));
    }
}
