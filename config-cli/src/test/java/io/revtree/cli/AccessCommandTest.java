package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for {@code access check} and {@code serve --access}, with the examples of docs/operations/access.md. */
class AccessCommandTest {

    private static final String EXAMPLE = "../examples/access.yaml";

    @TempDir
    private static Path folder;

    private static CommandLineRun revtree;
    private static String issuers;

    @BeforeAll
    static void createTree() throws IOException {
        revtree = new CommandLineRun(folder).init();
        Path network = revtree.file("network.json", """
                {"adapters": [{"id": "olt-xgs"}], "devices": [{"id": "olt-01"}, {"id": "olt-02"}, {"id": "onu-01-00"}]}
                """);
        revtree.run("import", network.toString()).succeeds();
        issuers = revtree.file("issuers.yaml", """
                issuers:
                  corp: {url: "https://login.example/realms/corp", audience: revtree, client: revtree-login}
                  github: {url: "https://token.actions.githubusercontent.com", audience: "https://config.example"}
                rules:
                  - who: ["group:corp/bologna", "user:corp/carla"]
                    write: &bologna ["/devices/olt-01/**"]
                  - who:
                      - issuer: github
                        claims: {repository_id: "123", ref: refs/heads/main}
                    write: *bologna
                """).toString();
        revtree.file("broken.yaml", blocks("yaml").get(1));
    }

    private static List<String> blocks(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(Path.of("../docs/operations/access.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** Runs the commands of a transcript, and compares what they print. */
    private static void replay(CommandLineRun shell, String transcript) {
        StringBuilder printed = new StringBuilder();
        for (String line :
                transcript.lines().filter(each -> each.startsWith("$ ")).toList()) {
            CommandLineRun.Result result = shell.run(Stream.of(ShownCommand.arguments(line))
                    .map(word ->
                            word.equals("broken.yaml") ? folder.resolve(word).toString() : word)
                    .map(word -> word.startsWith("examples/") ? "../" + word : word)
                    .toArray(String[]::new));
            assertThat(result.code()).as(line).isEqualTo(result.err().isEmpty() ? 0 : 1);
            printed.append(line).append('\n').append(result.out()).append(result.err());
        }
        assertThat(printed.toString().replace(folder + "/", "").replace("../", ""))
                .isEqualTo(transcript);
    }

    private static CommandLineRun.Result check(String file, String arguments) {
        return revtree.run(Stream.concat(Stream.of("access", "check", file), Stream.of(arguments.split(" ")))
                .toArray(String[]::new));
    }

    @Test
    void theManualShowsTheFileOfTheExampleNetwork() throws IOException {
        assertThat(blocks("yaml").get(0)).isEqualTo(Files.readString(Path.of(EXAMPLE)));
    }

    @Test
    void theChecksOfTheManualPrintWhatItShows() throws IOException {
        assertThat(blocks("console").subList(0, 2)).allSatisfy(transcript -> replay(revtree, transcript));
    }

    @Test
    @Tag("ci")
    void aServerEnforcesTheFileAndGivesItsSchemaToTheCheck() throws IOException {
        String tokens = folder.resolve("tokens").toString();
        String token = revtree.run("token", "bologna", "--role", "write", "--tokens", tokens)
                .lines()
                .get(0);
        try (RunningCommand server =
                revtree.start("serve", "--listen", "0", "--tokens", tokens, "--access", EXAMPLE, "--name", "staging")) {
            server.awaitPrinted("this link opens the web interface");
            assertThat(server.printed()).containsSubsequence("?code=", "this link");
            String url = Pattern.compile("http://127\\.0\\.0\\.1:\\d+(?=/login)")
                    .matcher(server.printed())
                    .results()
                    .map(MatchResult::group)
                    .findFirst()
                    .orElseThrow();
            HttpRequest caller = HttpRequest.newBuilder(URI.create(url + "/v1/caller"))
                    .header("Authorization", "Bearer " + token)
                    .build();
            assertThat(HttpClient.newHttpClient()
                            .sendAsync(caller, BodyHandlers.ofString())
                            .join()
                            .body())
                    .contains("\"tree\":\"staging\"");
            CommandLineRun client = new CommandLineRun(folder)
                    .with("REVTREE_STORE", "")
                    .with("REVTREE_SERVER", url)
                    .with("REVTREE_TOKEN", token);

            assertThat(blocks("console")).hasSize(3).allSatisfy(transcript -> replay(client, transcript));
        }
    }

    @Test
    void onlyAServerForOtherMachinesWarnsThatItHasNoFile() {
        assertThat(startOfServer("--behind-proxy", "--gc"))
                .startsWith("http://")
                .contains("every write token can change");
        assertThat(startOfServer("--behind-proxy", "--access=" + EXAMPLE)).doesNotContain("every write token");
        assertThat(startOfServer("--strict", "--gc")).doesNotContain("every write token");
    }

    private String startOfServer(String option, String other) {
        try (RunningCommand server =
                revtree.start("serve", "--listen=0", "--tokens=" + folder.resolve("tokens"), option, other)) {
            server.awaitPrinted("Ctrl-C");
            return server.printed();
        }
    }

    @Test
    void aBrokenFileOrAServerWithoutLoginsStopsTheStart() {
        String tokens = folder.resolve("tokens").toString();
        String broken = folder.resolve("broken.yaml").toString();

        CommandLineRun.Result start = revtree.run("serve", "--listen", "0", "--tokens", tokens, "--access", broken);

        assertThat(start.code()).isEqualTo(1);
        assertThat(start.err().lines()).hasSize(5).last().asString().contains("the server does not start");
        revtree.run("serve", "--listen", "0", "--tokens", tokens, "--access", EXAMPLE, "--no-login")
                .fails(2, "leave out --no-login");
    }

    @Test
    void aCallerOfAnIssuerIsDescribedByItsUserGroupsAndClaims() {
        check(issuers, "--who user:corp/dora --who group:corp/bologna").prints("rules      line 5");
        check(issuers, "--who user:corp/carla").prints("rules      line 5");
        check(issuers, "--claim github/ref=refs/heads/main --claim github/repository_id=123")
                .prints("rules      line 7");
        check(issuers, "--claim github/ref=refs/heads/main").prints("rules      none applies to this caller");
    }

    @Test
    void theRoleIsACeilingAndAdminsNeedNoRule() {
        assertThat(check(EXAMPLE, "/devices/x --who token:anna --role read").lines())
                .contains(
                        "write      no: the role is read, in spite of line 7",
                        "reveal     yes, but not all nodes below it: line 7");
        assertThat(check(EXAMPLE, "/ --who token:root --role admin").lines())
                .contains(
                        "write      yes: admins need no rule",
                        "protected  only some nodes below it: 1 approval by line 14");
    }

    @Test
    void aRequiredRightThatHoldsOnlyBelowThePathEndsWith1() {
        CommandLineRun.Result result = check(EXAMPLE, "/devices/x --who token:monitor --require read");

        assertThat(result.out()).contains("read       only some nodes below it: line 11\n");
        assertThat(result.err()).contains("the caller may not read /devices/x on branch main");
        assertThat(result.code()).isEqualTo(1);
        check(EXAMPLE, "/devices/x/ports --who token:monitor --require read").succeeds();
    }

    @Test
    void aRuleForEveryRepositoryOnGitHubIsNoted() {
        Path file = revtree.file("github.yaml", """
                issuers: {ci: {url: "https://token.actions.githubusercontent.com", audience: revtree}}
                rules:
                  - {who: [{issuer: ci, claims: {repository_id: "74"}}], read: /**}
                  - {who: [{issuer: ci, claims: {ref: refs/heads/main}}], write: /**}
                  - {who: ["user:ci/repo:corp/net:ref:refs/heads/main"], write: /**}
                """);

        CommandLineRun.Result result = revtree.run("access", "check", file.toString(), "--no-schema");

        assertThat(result.err().lines())
                .hasSize(2)
                .allMatch(line -> line.matches(".*line [45] .*GitHub.*repository_id.*"));
        assertThat(result.code()).isZero();
    }

    @Test
    void aBranchThatOnlyAWildcardProtectsIsNoted() {
        revtree.run("branch", "site-a").succeeds();
        revtree.run("branch", "site-b").succeeds();
        Path file = revtree.file("wildcard.yaml", """
                rules: [{who: token:a, write: /**, branches: [site-b, "site-*"]}]
                protect: [{branch: "*", paths: /**}]
                """);

        CommandLineRun.Result result = revtree.run("access", "check", file.toString());

        assertThat(result.err().lines()).singleElement().asString().contains("line 2", "only by a wildcard: site-a;");
        assertThat(result.code()).isZero();
    }

    @Test
    void aRightToRevealIsOfNoUseWithoutReadingAndAMisspelledBranchIsNoted() {
        Path file = revtree.file("odd.yaml", """
                rules: [{who: token:a, reveal: /**}]
                protect: [{branch: mian, paths: /**}]
                """);

        CommandLineRun.Result result = check(file.toString(), "/ --who token:a");

        assertThat(result.out()).contains("reveal     no: the caller may not read it, in spite of line 1\n");
        assertThat(result.err()).isEqualTo("revtree: line 2 protects the branch mian, which does not exist\n");
        assertThat(result.code()).isZero();
    }

    @Test
    void withoutASchemaNoTreeIsNeeded() {
        CommandLineRun bare = new CommandLineRun(folder).with("REVTREE_STORE", "");

        bare.run("access", "check", EXAMPLE).fails(2, "no store was given");
        assertThat(bare.run("access", "check", EXAMPLE, "--no-schema").lines())
                .singleElement()
                .asString()
                .contains("is good");
    }

    @Test
    void wrongArgumentsAreExplained() {
        revtree.run("access", "test", EXAMPLE).fails(2, "write revtree access check FILE");
        check(EXAMPLE, "/devices").fails(2, "the caller is missing");
        check(EXAMPLE, "--require read").fails(2, "--require needs a path");
        check(EXAMPLE, "/ --who token:a --require own").fails(2, "not own");
        check(EXAMPLE, "/ --who token:a --no-schema").fails(2, "leave out --no-schema");
        check(EXAMPLE, "--no-schema --who anna").fails(2, "write token:NAME");
        check(EXAMPLE, "--no-schema --who token:a --role boss").fails(2, "not boss");
        check(issuers, "--no-schema --who token:a --who group:corp/x").fails(2, "describe one caller");
        check(issuers, "--no-schema --who group:crop/x").fails(2, "did you mean corp?");
        check(issuers, "--no-schema --who group:corp/x --role admin").fails(2, "--role needs");
        check(issuers, "--no-schema --claim ref").fails(2, "ISSUER/NAME=VALUE");
        check(EXAMPLE, "/device/x --who token:anna").fails(1, "/device/x");
    }

    @Test
    void driveIsExplainedForEachReconciler() throws IOException {
        String file = Files.writeString(folder.resolve("agents.yaml"), """
                rules:
                  - {who: "token:host-{name}", drive: {web: "/devices/{name}", dns: "/devices/{name}/ports/*"}}
                """).toString();

        assertThat(check(file, "/devices/a --who token:host-a --role read --require drive")
                        .lines())
                .contains(
                        "read       no: no rule grants it",
                        "drive      only some nodes below it: for dns by line 2",
                        "drive      yes: for web by line 2");
        CommandLineRun.Result other = check(file, "/devices/b --who token:host-a --require drive");
        assertThat(other.code()).isEqualTo(1);
        assertThat(other.err()).contains("may not drive /devices/b");
    }

    @Test
    void proposeExtendAndSteerAreExplainedIfTheFileOrTheCommandNamesThem() throws IOException {
        String file = revtree.file("teams.yaml", """
                rules:
                  - {who: "token:a", propose: /devices/**, steer: [web, dns], extend: true}
                  - {who: ["token:a", "token:b"], write: /devices/**, branches: ["work/*"]}
                """).toString();

        assertThat(check(file, "/devices/olt-01 --who token:a").lines())
                .containsSubsequence(
                        "read       yes: lines 2, 3",
                        "propose    yes: line 2",
                        "extend     yes: line 2",
                        "steer      yes: for dns by line 2",
                        "steer      yes: for web by line 2");
        assertThat(check(file, "/devices/olt-01 --who token:a --role read").lines())
                .contains(
                        "propose    no: the role is read, in spite of line 2",
                        "extend     no: the role is read, in spite of line 2",
                        "steer      no: the role is read, in spite of line 2 for web");
        assertThat(check(file, "/devices/olt-01 --who token:b").lines())
                .contains(
                        "propose    no: branch main is not among the branches of line 3",
                        "extend     no: no rule grants it",
                        "steer      no: no rule grants it");
        for (String right : List.of("propose", "extend", "steer")) {
            String required = "/devices/olt-01 --require " + right + " --who token:";
            assertThat(Stream.of("a", "b", "a --role read", "b --role admin")
                            .map(who -> check(file, required + who).code()))
                    .as(right)
                    .containsExactly(0, 1, 1, 0);
            assertThat(check(EXAMPLE, required + "monitor").out()).containsPattern(right + " +no: no rule grants it");
            assertThat(check(EXAMPLE, "/devices/olt-01 --who token:monitor").out())
                    .doesNotContain(right);
        }
    }
}
