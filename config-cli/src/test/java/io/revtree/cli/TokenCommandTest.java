package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.server.login.TokenLine;
import io.revtree.server.login.TokenList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the notes and options of {@code revtree token}, and the lines that release 0.3 has left in its file. */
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

    @Test
    void aRotationIsListedAndTellsOfALostExpiry() {
        revtree.run("token", "ci", "--role", "write", "--expires", "90d").succeeds();

        assertThat(revtree.run("token", "ci", "--keep-old", "1h").err())
                .contains("stays valid until", "with the role read", "the new token never expires");
        assertThat(revtree.run("token", "--list").out())
                .matches("ci\tread\texpires \\S+Z  old\nci\tread\tnever expires\n");
    }

    @Test
    void wrongTimesAndCombinationsAreRefused() {
        for (String time : List.of("", "0s", "90", "99999999999999d")) {
            revtree.run("token", "ci", "--expires", time).fails(2, "--expires is a time");
        }
        revtree.run("token", "-d", "ci", "--keep-old", "1h").fails(2, "for a new token");
        revtree.run("token", "ci", "--list").fails(2, "leave out the name");
    }

    @Test
    void theLinesThatRelease03HasLeftOfRevokedTokensDoNotCount(@TempDir Path folder) throws IOException {
        // It took the first two lines for comments when it replaced one token and removed the other.
        Path path = Files.writeString(folder.resolve("tokens"), """
                #revtree:expires 2999-01-01T00:00:00Z read %s replaced
                #revtree:old 2999-01-01T00:00:00Z %s read %s removed
                read %s replaced
                """.formatted(
                TokenList.hash("expiring"), TokenList.hash("gone"), TokenList.hash("old"), TokenList.hash("new")));

        assertThat(new TokenList(path, Instant::now).read())
                .extracting(TokenLine::hash)
                .containsExactly(TokenList.hash("new"));
    }
}
