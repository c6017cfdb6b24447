package io.revtree.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/** The numbered steps of "Upgrading without downtime". A test quotes each in turn, so that the list cannot change without the test. */
final class ManualSteps {

    private final String page = Files.readString(Path.of("../docs/operations/upgrading.md"));
    final String releases = Files.readString(Path.of("../docs/reference/releases.md"));
    private final Deque<String> left = new ArrayDeque<>();

    ManualSteps() throws IOException {
        String section = page.split("(?m)^## Upgrading without downtime$", 2)[1].split("(?m)^## ", 2)[0];
        Pattern.compile("(?m)^\\d+\\. .*(\\R +.*)*")
                .matcher(section)
                .results()
                .map(step ->
                        step.group().replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1").replaceAll("[`*]", ""))
                .forEach(left::add);
    }

    /** Asserts that the next step has this text, apart from its markup. */
    void step(String text) {
        assertThat(left.poll()).as("the manual's next step").isEqualToNormalizingWhitespace(text);
    }

    void assertNoneLeft() {
        assertThat(left).as("the manual's further steps").isEmpty();
    }
}
