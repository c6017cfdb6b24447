package io.revtree.deep;

import static io.revtree.deep.Merging.routes;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** With deep merges, a commit is taken back element by element. */
class DeepTakingBackTest {
    @Test
    void laterElementsAndTheirEditsStay() {
        try (Merging tree = new Merging(Merging.KEYED)) {
            tree.root.replaceSubtree("/", routes("a b c"));
            tree.root
                    .with(CommitOptions.standard().confirmWithin(Duration.ofHours(1)))
                    .replaceSubtree("/", routes("a x b,retries=2 c"));
            tree.root.replaceSubtree("/", routes("a x b,retries=2,cluster=other c d"));

            tree.root.confirmations().rollback(null);

            assertThat(tree.head()).isEqualTo(routes("a b,cluster=other c d"));
        }
    }
}
