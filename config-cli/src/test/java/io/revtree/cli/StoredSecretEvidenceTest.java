package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a likely secret in a stored plain field is reported with its evidence. */
class StoredSecretEvidenceTest {
    @Test
    void theRefusalNamesTheFileAndTheLine(@TempDir Path folder) {
        InferShell shell = new InferShell(folder);
        shell.revtree.file("in/a.yaml", "args: [a]");
        shell.adopt("in");
        shell.revtree.file("in/b.yaml", "args:\n- TOKEN=hunter2");
        String extent = "seals 2 values in 2 files, and all stored values of the field";

        assertThat(shell.attempt("revtree import in /in --extend").err())
                .contains("/in/* args: args in ", "b.yaml, line 2; " + extent, "add --secret '/in/* args';")
                .doesNotContain("hunter2");
        assertThat(shell.run("revtree infer --extend in --secret '/in/* args'").err())
                .contains("/in/* args: given by --secret; " + extent);
    }
}
