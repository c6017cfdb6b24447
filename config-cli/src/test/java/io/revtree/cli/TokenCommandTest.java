package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.EarlierLibrary;
import io.revtree.server.Role;
import io.revtree.server.TokenFile;
import io.revtree.server.login.TokenList;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the notes and options of {@code revtree token}, and its file in release 0.3. */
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
                .matches("ci  read   expires \\S+Z  old\nci  read   never expires\n");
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
    @Tag("ci")
    void release03KnowsOnlyPermanentTokensAndItsChangesRevokeTheOthers(@TempDir Path folder) throws Exception {
        Path path = folder.resolve("tokens");
        TokenList list = new TokenList(path, Instant::now);
        list.add("expiring", Role.READ, Duration.ofHours(1), Duration.ZERO);
        new TokenFile(path).add("rotated", Role.READ);
        String permanent = list.add("rotated", Role.READ, null, Duration.ofHours(1));
        try (EarlierLibrary earlier = new EarlierLibrary("0.3")) {
            Class<?> type = earlier.loadClass(TokenFile.class.getName());
            Object tokens = type.getConstructor(Path.class).newInstance(path);
            Method callers = type.getDeclaredMethod("callers"); // the source of logins by token and by certificate
            callers.setAccessible(true);
            assertThat(((Map<?, ?>) callers.invoke(tokens)).keySet()).isEqualTo(Set.of(TokenList.hash(permanent)));

            assertThat(earlier.call(tokens, "remove", "expiring")).isEqualTo(false);
            earlier.call(tokens, "remove", "rotated");
            earlier.call(tokens, "add", "expiring", earlier.callStatic("server.Role", "valueOf", "READ"));
        }

        assertThat(list.read())
                .singleElement()
                .matches(each -> each.name().equals("expiring") && each.expiry() == null);
    }
}
