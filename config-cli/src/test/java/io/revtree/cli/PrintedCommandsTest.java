package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.gson.JsonParser;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.server.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the commands which {@code infer} and {@code import --extend} print succeed on their tree. */
@Tag("ci")
class PrintedCommandsTest {
    private static final String LONG = "112233445566778899";
    private static final String IMPORT = "revtree import later/in /in --extend";
    private static final Pattern REFUSED_BY_FREE_JSON = Pattern.compile("\\b(010|\\d{17,})\\b");

    @TempDir
    private Path folder;

    private InferShell shell;

    @BeforeEach
    void createShell() {
        shell = new InferShell(folder);
    }

    private void load(String first, String later) {
        shell.revtree.file("in/a.yaml", first.replace("LONG", LONG));
        shell.adopt("in");
        shell.revtree.file("later/in/b.yaml", later.replace("LONG", LONG));
    }

    private void importAsAdvised(String command) {
        Result first = shell.attempt(command);
        if (first.code() != 0) {
            assertThat(commands(first)).as("%s", first).isNotEmpty();
            shell.follow(first);
            shell.run(command);
        }
    }

    private static List<String> commands(Result advice) {
        return advice.err()
                .lines()
                .filter(line -> line.startsWith("  revtree "))
                .map(String::strip)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LONG | none | "LONG"
            LONG | 0.5 | LONG
            -LONG | true | -LONG
            18446744073709551615 | -1 | 18446744073709551615
            LONG | null | LONG
            [1, LONG] | [none] | ["1","LONG"]
            [LONG] | [] | [LONG]
            {1: LONG} | {2: none} | {"1":"LONG"}
            {1: LONG} | {} | {"1":LONG}
            {id: LONG} | null | {"id":LONG}
            5000000000 | none | 5000000000
            """)
    void aWiderTypeHoldsTheStoredValues(String first, String later, String exported) {
        load("x: " + first, "x: " + later);

        importAsAdvised(IMPORT);

        assertThat(shell.exported("/in/a")).hasToString("{\"x\":" + exported.replace("LONG", LONG) + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LONG | [1]
            {a: [{id: LONG}]} | none
            [LONG] | [null]
            """)
    void valuesWithoutACommonTypeAreRefusedWithoutCommands(String first, String later) {
        load("x: " + first, "x: " + later);

        for (String command : List.of(IMPORT, "revtree infer --extend later/in")) {
            shell.attempt(command).fails(1, "/in/* x", "/in/a", "new container");
        }
    }

    @Test
    void theStoredValuesOfLayersCountToo() {
        shell.revtree.file("groups/all.yaml", "guild: " + LONG);
        shell.revtree.file("hosts/a.yaml", "mtu: 1");
        shell.adopt("hosts groups --inherits Host=/groups/all");
        shell.revtree.file("later/hosts/b.yaml", "guild: none");

        importAsAdvised("revtree import later/hosts /hosts --extend");

        assertThat(shell.effective("/hosts/a").toString()).contains(LONG);
    }

    @Test
    void aStoredNumberThatIsNotFiniteWidens() {
        load("x: 0.5", "x: none");
        shell.run("revtree set /in/a x=NaN");

        importAsAdvised(IMPORT);
    }

    @Test
    void aKeyFileThatOnlyTheUserKnowsIsAPlaceholder() {
        load("password: hunter2", "password: [hunter2]");

        assertThat(shell.attempt(IMPORT).err())
                .contains("in place of KEY_FILE", "--key-file KEY_FILE")
                .doesNotContain("net.key");
        assertThat(shell.attempt(IMPORT + " --key-file net.key").err()).doesNotContain("KEY_FILE");
    }

    @Test
    void theGivenKeySealsTheFirstSecret() {
        load("x: 1", "{x: 0.5, password: hunter2}");
        shell.run("revtree keygen own.key");

        importAsAdvised(IMPORT + " --seal-with own.key");
    }

    @Test
    void anImportThatWouldBeRefusedHasItsCondition() {
        shell.revtree.file("in/a.yaml", "x: [010, [1]]");
        assertThat(shell.run("revtree infer in").err()).containsPattern("once .* quotes.*:\n  revtree import");
    }

    @ParameterizedTest
    @ValueSource(strings = {"010", LONG})
    void aRepeatedImportThatWouldBeRefusedHasItsCondition(String value) {
        load("x: 1.0", "x: " + value);

        Result advice = shell.follow(shell.attempt(IMPORT));

        assertThat(advice.err()).containsPattern("repeat the import once .* have quotes");
        assertThat(shell.attempt(IMPORT).err()).containsPattern("b.yaml:1:4: .*quotes");
        shell.revtree.file("later/in/b.yaml", "x: '" + value + "'");
        shell.run(IMPORT);
        assertThat(shell.exported("/in/b")).hasToString("{\"x\":\"" + value + "\"}");
    }

    @Test
    void aProtectedMigrationIsProposedAndLandsWhileReconcilersPause() throws IOException {
        load("x: 1", "x: none");
        String later = folder.resolve("later/in").toString();
        Path access = shell.revtree.file("access.yaml", "{rules: [], protect: [{branch: main, paths: ['/in/*']}]}");
        try (ServedStore served = new ServedStore(shell.revtree, access)) {
            served.reconcile("push", "/in/*");
            CommandLineRun reviewer = served.shell("ben", Role.ADMIN);
            InferShell anna = new InferShell(folder, served.shell("anna", Role.ADMIN));

            List<String> commands = commands(anna.attempt(IMPORT));

            assertThat(commands.subList(1, commands.size()))
                    .containsExactly(
                            "revtree migrate --schema extended.proto --propose",
                            "revtree pause push",
                            "revtree land ID",
                            "revtree resume push");
            assertThat(anna.run("revtree infer --extend later/in").err())
                    .contains("in place of ID", "import " + later + " /in --propose");
            commands.subList(0, 2).forEach(anna::run);
            String change = reviewer.run("proposals", "1").out().replaceFirst("(?s).*\nchange (\\w+).*", "$1");
            assertThat(reviewer.run("approve", "1", "--expect", change).code()).isZero();
            commands.subList(2, 5).forEach(command -> anna.run(command.replace("ID", "1")));
            anna.run(IMPORT + " --propose");
        }
    }

    @Test
    void aWriterLearnsThatTheMigrationNeedsAnAdmin() throws IOException {
        load("x: 1", "x: none");
        try (ServedStore served = new ServedStore(shell.revtree, null)) {
            served.reconcile("push", "/in/*");

            Result advice = new InferShell(folder, served.shell("walt", Role.WRITE)).attempt(IMPORT);

            assertThat(advice.err()).contains("only admins may change the schema", "once that is resolved");
            new InferShell(folder, served.shell("anna", Role.ADMIN)).follow(advice);
        }
    }

    @Test
    void theBranchAndTheWayOfTheImportCarryOver() {
        load("x: 1", "x: none");
        shell.run("revtree branch lab");

        assertThat(shell.attempt(IMPORT + " --propose").err()).contains("extended.proto --propose", "land ID");
        importAsAdvised(IMPORT + " --branch lab");
    }

    @Test
    void aMigrationWaitsForAnUnconfirmedCommit() throws IOException {
        load("x: 1", "x: none");
        try (ServedStore served = new ServedStore(shell.revtree, null)) {
            InferShell anna = new InferShell(folder, served.shell("anna", Role.ADMIN));
            anna.run("revtree set /in/a x=2 --confirm-within 1h");

            assertThat(anna.attempt(IMPORT).err()).contains("once no commit waits");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{x: none}", "{name: other}", "{log_level: debug, log-level: [1]}"})
    void aFolderIsAppliedAfterItsMigration(String later) {
        shell.revtree.file("in/hosts/a.yaml", "{x: 1, log-level: info}");
        shell.adopt("in");
        shell.run("revtree export --dir in --split '/hosts/*' --force");
        shell.revtree.file("in/hosts/b.yaml", later);

        shell.extend("in");

        assertThat(shell.exported("/hosts/b")).isEqualTo(JsonParser.parseString(later));
    }

    @Test
    @Tag("full")
    void aShellRunsTheCommandsForOddNamesBesideAnOlderKey() throws Exception {
        shell.revtree.file("-my files/a.yaml", "password: hunter2");
        shell.revtree.file("net.key", "of another tree");
        ProcessBuilder bash = new ProcessBuilder("bash", "-ec", """
                revtree() { "$JAVA" -XX:TieredStopAtLevel=1 io.revtree.cli.Main "$@"; }
                revtree infer -- '-my files' > net.proto 2> advice
                eval "$(grep '^  revtree ' advice)"
                """)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile());
        bash.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
        bash.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        bash.environment().put("REVTREE_STORE", "rocksdb:" + shell.revtree.store());
        Process process = bash.start();

        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue())
                .as(Files.readString(folder.resolve("log")))
                .isZero();
        assertThat(shell.run("revtree ls /my_files").out()).contains("a");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void randomLaterFilesAreImportedAfterThePrintedCommands(int round) {
        long seed = Long.getLong("revtree.seed", 1);
        Random random = new Random(seed * 3 + round);
        long forms = random.nextLong();
        String first = document(new Random(forms), random);
        load(first, withNeededQuotes(document(new Random(forms), random), first));

        assertThatCode(() -> importAsAdvised(IMPORT)).as("seed %s", seed).doesNotThrowAnyException();
    }

    /** Quotes the values that meet a stored {@code 1.0} and that free JSON refuses. No other type can follow that of such a field. */
    private static String withNeededQuotes(String later, String first) {
        List<String> stored = first.lines().toList();
        return later.lines()
                .map(line -> stored.contains(REFUSED_BY_FREE_JSON.matcher(line).replaceAll("1.0"))
                        ? REFUSED_BY_FREE_JSON.matcher(line).replaceAll("'$0'")
                        : line)
                .collect(Collectors.joining("\n"));
    }

    /** Returns a document whose members have the forms of those in another one, with other scalars and spellings. */
    private static String document(Random forms, Random random) {
        List<String> layouts = List.of("%s", "%s", "[%s]", "{7: %s}", "{k: %s}", "[{k: %s}]");
        List<String> scalars = List.of(
                "1",
                "-7",
                "5000000000",
                LONG,
                "18446744073709551615",
                "0.5",
                "1.0",
                "1e300",
                "010",
                "true",
                "no",
                "x",
                "''");
        List<String> names = List.of("a-b%s", "a_b%s", "aB%s");
        return IntStream.range(0, 120)
                .mapToObj(member -> names.get(random.nextInt(names.size())).formatted(member) + ": "
                        + layouts.get(forms.nextInt(layouts.size()))
                                .formatted(scalars.get(random.nextInt(scalars.size()))))
                .collect(Collectors.joining("\n"));
    }
}
