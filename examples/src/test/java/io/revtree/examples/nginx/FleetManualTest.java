package io.revtree.examples.nginx;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The user's part of the example: all of its file that follows the imports and the comment of the class. */
class FleetManualTest {

    private static String userCode() throws IOException {
        String file = Files.readString(Path.of("src/main/java/io/revtree/examples/nginx/FleetReconciler.java"));
        return file.substring(file.indexOf("final class FleetReconciler"));
    }

    @Test
    void theManualShowsExactlyTheCodeThatRuns() throws IOException {
        assertThat(Path.of("nginx/README.md")).content().contains("```java\n" + userCode() + "```\n");
    }

    @Test
    void theCodeHasAtMost25Lines() throws IOException {
        assertThat(userCode().lines()).hasSizeLessThanOrEqualTo(25);
    }
}
