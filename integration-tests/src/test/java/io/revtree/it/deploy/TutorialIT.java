package io.revtree.it.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.revtree.it.deploy.TutorialPage.OpenLoginLink;
import io.revtree.it.deploy.TutorialPage.PressCtrlC;
import io.revtree.it.deploy.TutorialPage.RunCommand;
import io.revtree.it.deploy.TutorialPage.SaveFile;
import io.revtree.it.deploy.TutorialPage.Step;
import io.revtree.it.deploy.TutorialPage.UseTerminal;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows {@code docs/tutorial.md} with the unpacked archive, in one shell for each of its terminals, and compares the
 * output of every command with the page. Only commit ids, times, tokens, the port and the layout for a terminal may differ.
 */
class TutorialIT {

    private static final Path PAGE = Path.of("../docs/tutorial.md");
    private static final String HOME_ON_PAGE = "/path/to/revtree";
    private static final String ADDRESS_ON_PAGE = "127.0.0.1:7380";

    private static final int SHORT_ID_DIGITS = 12;
    private static final Pattern COMMIT_ID = Pattern.compile("\\b(?:[0-9a-f]{64}|[0-9a-f]{12})\\b");
    private static final Pattern TOKEN = Pattern.compile("(?<=revtree_|login\\?code=)[\\w-]{43}");

    /** The page shows times as a terminal does, relative; a pipe gets exact times. */
    private static final Pattern TIME =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|(?:just now|\\d+ (?:seconds|minutes) ago)");

    /** The lines that only a terminal gets: the headings of a list, and the summary of an import. */
    private static final Pattern TERMINAL_LINE = Pattern.compile("(?m)^([A-Z]+(  +[A-Z]+)+|revtree: imported .* s)\\n");

    /** The gap between two columns: spaces on a terminal, and a tab in a pipe. */
    private static final Pattern GAP = Pattern.compile("(?<=\\S)(\\t|  +)");

    private final Map<String, Terminal> terminals = new HashMap<>();
    private final Map<String, Integer> commitsOnPage = new HashMap<>();
    private final Map<String, Integer> commitsPrinted = new HashMap<>();
    private String terminalName = "";
    private String loginLink = "";

    @AfterEach
    void closeTerminals() {
        terminals.values().forEach(Terminal::close);
    }

    @Test
    void everyCommandPrintsWhatThePageShows(@TempDir Path temp) throws Exception {
        assumeThat(Path.of("/usr/bin/curl")).as("curl, which the tutorial uses").exists();
        Installation installation = Installation.unpack(Files.createDirectory(temp.resolve("installation")));
        Path emptyFolder = Files.createDirectory(temp.resolve("reader"));
        Map<String, String> environment = new HashMap<>(installation.environment());
        environment.remove("REVTREE_HOME"); // The page must set it.

        List<Step> steps = TutorialPage.read(PAGE);
        assertThat(steps).containsSubsequence(new OpenLoginLink(), new PressCtrlC());
        for (Step step : steps) {
            switch (step) {
                case UseTerminal use -> {
                    terminalName = use.name();
                    if (!terminals.containsKey(terminalName)) {
                        terminals.put(terminalName, new Terminal(emptyFolder, environment));
                    }
                }
                case SaveFile file -> {
                    Path folder = Path.of(terminal().run("pwd").output().strip());
                    Files.writeString(folder.resolve(file.name()), file.content());
                }
                case RunCommand run when run.command().equals("revtree serve") -> startServer(run);
                case RunCommand run -> runCommand(run, installation.home());
                case OpenLoginLink _ -> LoginLink.open(loginLink, "/v1/caller", "\"name\": \"anna\"");
                case PressCtrlC _ -> terminal().stopCommand();
            }
        }
    }

    private Terminal terminal() {
        return Objects.requireNonNull(terminals.get(terminalName), "the page has not named a terminal");
    }

    private void runCommand(RunCommand step, Path home) throws IOException, InterruptedException {
        String command =
                step.command().replace(HOME_ON_PAGE, "'" + home + "'").replace(ADDRESS_ON_PAGE, serverAddress());
        Terminal.Result result = terminal().run(command);

        assertOutput(step, result.output());
        boolean refused = step.output().startsWith("! ");
        assertThat(result.exitCode()).as("exit code of %s", step.command()).isEqualTo(refused ? 1 : 0);
    }

    /** Starts the server on a free port. It prints the login link once it listens. */
    private void startServer(RunCommand step) throws IOException, InterruptedException {
        String line = terminal().startAndReadLine(step.command() + " --listen 127.0.0.1:0");
        assertThat(line).startsWith("http://127.0.0.1:");
        loginLink = line;
        assertOutput(step, line + "\n");
    }

    /** Returns the server's real address; without a server, one that fails rather than reaches the default port. */
    private String serverAddress() {
        return loginLink.isEmpty()
                ? "127.0.0.1:no-server"
                : URI.create(loginLink).getAuthority();
    }

    private void assertOutput(RunCommand step, String output) {
        assertThat(normalize(output.replace(serverAddress(), ADDRESS_ON_PAGE), commitsPrinted))
                .as("output of %s", step.command())
                .isEqualTo(normalize(step.output(), commitsOnPage));
    }

    /** Numbers commits by their first appearance, so that the page must also show the right commit in each place. */
    private static String normalize(String output, Map<String, Integer> commits) {
        String text = TOKEN.matcher(output).replaceAll("<token>");
        text = TIME.matcher(text).replaceAll("<time>");
        text = GAP.matcher(TERMINAL_LINE.matcher(text).replaceAll("")).replaceAll("<gap>");
        return COMMIT_ID.matcher(text).replaceAll(id -> {
            int number = commits.computeIfAbsent(id.group().substring(0, SHORT_ID_DIGITS), _ -> commits.size());
            return "<commit " + number + ", " + id.group().length() + " digits>";
        });
    }
}
