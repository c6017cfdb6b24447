package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests each command that prints a list: a terminal gets headings and straight columns, and a pipe the released lines. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ListLayoutTest {

    private static final String COMMIT = "COMMIT TIME AUTHOR MESSAGE";

    /** A cell on a terminal, whose words are one space apart. */
    private static final Pattern CELL = Pattern.compile("\\S+( \\S+)*");

    private Path folder;

    @BeforeAll
    void createTree(@TempDir Path temporary) {
        folder = temporary;
        CommandLineRun revtree = new CommandLineRun(folder).initSmall();
        Stream.of(
                        "schema --rules --refers-to access.Device.parent_id=/devices -m rules",
                        "tag v1",
                        "branch merged-long-ago",
                        "set /devices/olt-1 vlan=6 --author somebody-else -m six",
                        "tag before-the-upgrade",
                        "branch gone",
                        "branch -d gone",
                        "set / name=a --propose -m first",
                        "export --dir DIR/config --split /devices/*",
                        "token anna --role write --tokens DIR/tokens",
                        "token ci --tokens DIR/tokens")
                .map(command -> revtree.run(words(command)))
                .forEach(result -> assertThat(result.code()).as(result.err()).isZero());
    }

    private String[] words(String command) {
        return Stream.of(command.split(" "))
                .map(word -> word.replace("DIR", folder.toString()))
                .toArray(String[]::new);
    }

    static Stream<Arguments> lists() {
        return Stream.of(
                Arguments.of("log -n 2", COMMIT, "ID\tTIME\tsomebody-else\tsix\nID\tTIME\ttester\trules\n"),
                Arguments.of(
                        "log -n 1 --long", "COMMIT CONTENT TIME AUTHOR MESSAGE", "ID\tID\tTIME\tsomebody-else\tsix\n"),
                Arguments.of("blame /devices/olt-1 vlan", "FIELD " + COMMIT, "vlan\tID\tTIME\tsomebody-else\tsix\n"),
                Arguments.of(
                        "blame /devices/olt-1 vlan --effective",
                        "FIELD NODE " + COMMIT,
                        "vlan\t/devices/olt-1\tID\tTIME\tsomebody-else\tsix\n"),
                Arguments.of(
                        "tag",
                        "TAG " + COMMIT,
                        "before-the-upgrade\tID\tTIME\tsomebody-else\tsix\nv1\tID\tTIME\ttester\trules\n"),
                Arguments.of(
                        "branch",
                        "BRANCH " + COMMIT,
                        "main\tID\tTIME\tsomebody-else\tsix\nmerged-long-ago\tID\tTIME\ttester\trules\nPROPOSED\tID\tTIME\ttester\tfirst\n"),
                Arguments.of(
                        "branch --ahead-behind",
                        "BRANCH AHEAD BEHIND STATE",
                        "merged-long-ago\t0 ahead\t1 behind\tmerged\nPROPOSED\t1 ahead\t0 behind\n"),
                Arguments.of(
                        "branch --deleted",
                        "BRANCH " + COMMIT + " TO RECOVER",
                        "gone\tID\tTIME\tsomebody-else\tsix\trevtree branch gone ID\n"),
                Arguments.of(
                        "proposals",
                        "ID STATE TIME PROPOSER BRANCH INTO TITLE STATUS",
                        "1\topen\tTIME\ttester\tPROPOSED\tmain\tfirst\tready\n"),
                Arguments.of("folders", "FOLDER COMMIT STATE", "config\tID\texported\n"),
                Arguments.of(
                        "token --list --tokens DIR/tokens",
                        "NAME ROLE EXPIRY",
                        "anna\twrite\tnever expires\nci\tread\tnever expires\n"),
                Arguments.of(
                        "refs /devices/olt-1", "PATH FIELD TARGET", "/devices/onu%2F2\tparent_id\t/devices/olt-1\n"),
                Arguments.of(
                        "find /notes/*",
                        "PATH FIELDS",
                        "/notes/0\t{\"text\":\"first\"}\n/notes/1\t{\"text\":\"second\"}\n"),
                Arguments.of("find --text faro", "PATH FIELD VALUE", "/devices/olt-1\tlabels[\"site\"]\tFaro\n"),
                Arguments.of("find /devices/* --columns id,kind", "id kind", "id,kind\nolt-1,OLT\nonu/2,ONU\n"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("lists")
    void aPipeGetsTheReleasedLinesAndATerminalStraightColumns(String command, String headings, String piped) {
        assertThat(new CommandLineRun(folder)
                        .run(words(command))
                        .succeeds()
                        .out()
                        .replaceAll("propos[a-z]*/[^\t]+", "PROPOSED")
                        .replaceAll("\\b([0-9a-f]{12}|[0-9a-f]{64})\\b", "ID")
                        .replaceAll("\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z", "TIME"))
                .isEqualTo(piped);

        List<String> shown = new CommandLineRun(folder)
                .onTerminal()
                .with("NO_COLOR", "1")
                .run(words(command))
                .lines();

        assertThat(shown.get(0).replaceAll(" +", " ")).isEqualTo(headings);
        assertThat(shown)
                .hasSizeGreaterThan(1)
                .allSatisfy(row -> assertThat(starts(shown.get(0))).as(row).startsWith(starts(row)));
    }

    private static int[] starts(String line) {
        return CELL.matcher(line).results().mapToInt(MatchResult::start).toArray();
    }
}
