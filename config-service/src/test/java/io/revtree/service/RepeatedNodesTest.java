package io.revtree.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Conflict;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An answer does not grow with the square of a node's size. */
class RepeatedNodesTest {

    private final RepeatedNodes repeated = new RepeatedNodes();

    private long shown(String path, String field) {
        return IntStream.range(0, 50)
                .filter(i -> repeated.areShown(new Conflict(path, field.formatted(i), null, null, null)))
                .count();
    }

    @Test
    void aNodeIsRepeatedForTenElementsAndForAllPlainFields() {
        assertThat(shown("/a", "routes[%d].cluster")).isEqualTo(10);
        assertThat(shown("/b", "routes[%d].cluster")).isEqualTo(10);
        assertThat(shown("/c", "field_%d")).isEqualTo(50);
    }
}
