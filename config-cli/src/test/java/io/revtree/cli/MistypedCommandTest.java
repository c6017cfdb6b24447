package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the suggestions for mistyped commands and actions. */
@Tag("ci")
class MistypedCommandTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "stauts, status",
        "aprove 7 --expect 3f9a0c, approve",
        "--color never lgo, log",
        "help stauts, status",
        "rollout push nxt, next",
        "access chek, check",
        "access chek access.yaml, check"
    })
    void aNearNameIsSuggested(String command, String meant) {
        new CommandLineRun(folder).run(command.split(" ")).fails(2, "; did you mean " + meant + "?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "frobnicate",
                "help frobnicate",
                "__complet",
                "rollout push faster",
                "rollout push next /devices",
                "access grant a.yaml"
            })
    void otherMistakesGetNoSuggestion(String command) {
        CommandLineRun.Result result = new CommandLineRun(folder).run(command.split(" "));
        result.fails(2);
        assertThat(result.err()).doesNotContain("did you mean");
    }

    @Test
    void anActionInThePlaceOfTheReconcilerIsRecognized() throws Exception {
        try (ServedTree served = new ServedTree(folder, "main")) {
            for (CommandLineRun revtree : new CommandLineRun[] {served.direct(), served.client()}) {
                revtree.run("rollout", "nxt").fails(1, "'nxt'", "; did you mean rollout RECONCILER next?");
                assertThat(revtree.run("rollout", "push").err())
                        .contains("'push'")
                        .doesNotContain("did you mean");
            }
        }
    }
}
