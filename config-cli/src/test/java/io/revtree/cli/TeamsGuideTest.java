package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the week of docs/guides/teams.md in one shell, with a real server and two reconcilers. */
@Tag("ci")
class TeamsGuideTest {

    private static final Pattern PROMPT = Pattern.compile("(\\w+)\\$ (.*)");

    /** The commands that the guide shows being refused. Every other one must succeed. */
    private static final List<String> REFUSED = List.of("revtree set /south/gateway mtu=9000", "revtree pause south");

    /** Stands in for a reader, who confirms an approval on a terminal, and sees when something in the background is done. */
    private static final String READER = """
            trap 'kill %3 %2 && wait %3 %2 || true; kill %1; wait' EXIT
            approve() { revtree approve $1 --expect "$(revtree proposals $1 | sed -n 's/^change //p')"; }
            await() { until eval "$1" >/dev/null 2>&1; do ((SECONDS < 280)); sleep 0.1; done; }
            """;

    /** The server and the reconcilers are processes. The short commands of the week run in this JVM. */
    private static final String CLIENT = """
            revtree() { env | grep ^REVTREE_ >variables; ./revtree "$@"; }
            """;

    @Test
    void theWeekNeedsNoAdmin(@TempDir Path folder) throws Exception {
        String port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = String.valueOf(free.getLocalPort());
        }
        String setUp = blocks("sh")
                .replace("access.yaml &", "access.yaml &\nawait '(: </dev/tcp/127.0.0.1/7380)'")
                .replace("7380", port);
        String applied =
                "for team in north south; do REVTREE_TOKEN=$PUSH_TOKEN await \"revtree status $team --wait main --timeout 1m\"; done\n";
        String week = blocks("console")
                .lines()
                .map(PROMPT::matcher)
                .filter(Matcher::matches)
                .map(line -> (line.group(2).contains("import mtu.csv") ? applied : "")
                        + asScript(line.group(1), line.group(2)))
                .collect(Collectors.joining("\n"));

        ProgramRun run;
        try (var _ = new InProcessCommand(folder, (stdin, arguments) -> call(folder, stdin, arguments))) {
            run = new AnsibleProject(folder).run(READER + setUp + CLIENT + applied + week);
        }

        assertThat(withoutIds(run.out()).lines())
                .containsSubsequence(withoutIds(blocks("console"))
                        .lines()
                        .filter(PROMPT.asMatchPredicate().negate())
                        .toList());
    }

    /** Runs a command with the variables and the working folder of the shell. */
    private static CommandLineRun.Result call(Path folder, String stdin, String[] arguments) {
        CommandLineRun client =
                new CommandLineRun(folder).with("REVTREE_STORE", "").with("REVTREE_AUTHOR", "");
        linesOf(folder.resolve("variables")).stream()
                .map(line -> line.split("=", 2))
                .forEach(variable -> client.with(variable[0], variable[1]));
        return client.runWith(
                stdin,
                Stream.of(arguments)
                        .map(word -> Files.isRegularFile(folder.resolve(word))
                                ? folder.resolve(word).toString()
                                : word)
                        .toArray(String[]::new));
    }

    private static String asScript(String caller, String command) {
        String line = command.replaceFirst("^revtree (approve \\d+)$", "$1")
                        .replaceFirst("revert [0-9a-f]{12}", "revert main")
                + " 2>&1";
        return "export REVTREE_TOKEN=$(cat %s.token)\n".formatted(caller)
                + (command.equals("revtree rollout north") ? "await 'revtree rollout north | grep HALT'\n" : "")
                + (REFUSED.contains(command) ? "if " + line + "; then exit 1; fi" : line);
    }

    private static String withoutIds(String text) {
        return text.replaceAll("\\b[0-9a-f]{12}\\b", "<id>").replaceAll("(?m)\\t$", "");
    }

    private static String blocks(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(Path.of("../docs/guides/teams.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }
}
