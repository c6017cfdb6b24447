package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the notes of {@code revtree token}. */
class TokenCommandTest {

    private final CommandLineRun revtree;
    private final String file;

    TokenCommandTest(@TempDir Path folder) {
        revtree = new CommandLineRun(folder).with("XDG_CONFIG_HOME", folder.toString());
        file = folder.resolve("revtree/tokens").toString();
    }

    @Test
    void aReplacementNamesTheFileAndBothRoles() {
        revtree.run("token", "ci", "--role", "write").succeeds();

        CommandLineRun.Result lesser = revtree.run("token", "ci");

        assertThat(lesser.out()).matches("revtree_\\S+\n");
        assertThat(lesser.err())
                .contains("replaced the write token of ci with a read token in " + file, "--role write");
        assertThat(revtree.run("token", "ci").err())
                .contains("replaced the read token")
                .doesNotContain("--role");
    }

    @Test
    void aUserOfAServerLearnsThatOnlyAFileHasChanged() {
        revtree.with("REVTREE_SERVER", "http://127.0.0.1:0");

        assertThat(revtree.run("token", "ci").err()).contains(file, "replaced none", "was not asked");
        assertThat(revtree.run("token", "-d", "ci").err()).contains(file, "was not asked");
        revtree.run("token", "-d", "ci").fails(1, "there is no token of ci in " + file);
    }
}
