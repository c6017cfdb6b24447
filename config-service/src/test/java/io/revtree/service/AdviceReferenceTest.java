package io.revtree.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.service.request.AdviceCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table of codes in the manual is generated from {@link AdviceCode}. */
class AdviceReferenceTest {
    private static final String HEAD = "| code | meaning |\n|---|---|\n";

    @Test
    void theTableFollowsFromTheCodes() throws IOException {
        String present = Files.readString(Path.of("../docs/reference/advice.md"));
        int start = present.indexOf(HEAD) + HEAD.length();
        String rows = Stream.of(AdviceCode.values())
                .map(code -> "| `" + code + "` | " + code.meaning() + " |\n")
                .collect(Collectors.joining());
        String generated = present.substring(0, start) + rows + present.substring(present.indexOf("\n## ", start));
        Files.writeString(Path.of("target/advice.md"), generated);

        assertThat(present)
                .as("to update the table, run: cp config-service/target/advice.md docs/reference/advice.md")
                .isEqualTo(generated);
    }
}
