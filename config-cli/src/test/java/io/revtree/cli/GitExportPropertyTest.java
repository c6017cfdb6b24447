package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that {@code export --git} derives from the changes of random commits equal those of a whole export of each. */
@DisabledOnOs(OS.WINDOWS)
class GitExportPropertyTest {

    private static final int COMMITS = 25;
    private static final List<String> KEYS = List.of("a", "A", "b", "a.yaml", "k".repeat(100));

    private static final String SCHEMA = """
            syntax = "proto3";
            message Root { int32 value = 1; repeated Site sites = 2; Item defaults = 3; repeated Item notes = 4; }
            message Site { string id = 1; int32 value = 2; repeated Item hosts = 3; Item uplink = 4; }
            message Item { string id = 1; int32 value = 2; }
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/ /sites/* /sites/*/hosts/* /defaults",
                "/ /sites/*/hosts/a /sites/b",
                "/sites/* /sites/*/uplink"
            })
    void eachCommitHasTheFilesOfItsExport(String patterns) throws IOException {
        long seed = Long.getLong("revtree.seed", 1);
        Random random = new Random(seed + patterns.hashCode());
        CommandLineRun shell = new CommandLineRun(folder);
        shell.run(
                        ("init --root Root --child Root.sites=id --child Site.hosts=id --child Root.defaults --child Root.notes"
                                        + " --child Site.uplink --schema " + shell.file("a.proto", SCHEMA))
                                .split(" "))
                .commit();
        shell.runWith("sites: [{id: a}, {id: b}]", "import", "-", "--format=yaml")
                .commit();
        for (int made = 0; made < COMMITS; ) {
            made += edit(shell, random).out().matches("[0-9a-f]{64}\n") ? 1 : 0;
        }
        String[] options = Stream.concat(
                        Stream.of(patterns.split(" ")).map(pattern -> "--split=" + pattern),
                        Stream.of("--format=" + (random.nextBoolean() ? "json" : "yaml")))
                .toArray(String[]::new);

        GitRepository git = GitRepository.of(
                folder,
                shell.run(Stream.concat(Stream.of("export", "--git"), Stream.of(options))
                        .toArray(String[]::new)));

        assertThatCode(() -> git.assertHasFilesOf(shell, GitRepository.commitsOf(shell), options))
                .as("seed %d", seed)
                .doesNotThrowAnyException();
    }

    /** Tries an edit, which the tree refuses if its node is missing. */
    private static CommandLineRun.Result edit(CommandLineRun shell, Random random) {
        String key = KEYS.get(random.nextInt(KEYS.size()));
        String site = "/sites/" + KEYS.get(random.nextInt(KEYS.size()));
        String host = site + "/hosts/" + key;

        List<String> nodes = List.of(site, host, host, site + "/uplink", "/defaults", "/notes/0");
        String node = nodes.get(random.nextInt(nodes.size()));
        return switch (random.nextInt(8)) {
            case 0 -> shell.runWith("{\"hosts\": [{\"id\": \"a\"}]}", "import", "-", site);
            case 1, 2 -> shell.run("add", site + "/hosts", "id=" + key);
            case 3 ->
                random.nextBoolean()
                        ? shell.run("add", "/notes", "id=" + key)
                        : shell.runWith("{}", "import", "-", random.nextBoolean() ? "/defaults" : site + "/uplink");
            case 4, 5 -> shell.run("rm", node);
            default -> shell.run("set", random.nextInt(8) == 0 ? "/" : node, "value=" + random.nextInt(100));
        };
    }
}
