package io.revtree.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.reconciler.internal.engine.ProgramExit;
import io.revtree.service.client.AgentRoutes;
import io.revtree.service.request.CallRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests for the decisions of an agent, with a clock that only its pauses advance, and a server that gives prepared answers. */
@DisabledOnOs(OS.WINDOWS)
class AgentLoopTest {
    private static final Duration FALL_BACK = Duration.ofSeconds(20);
    private static final int PROXY_ERROR = 502;

    @TempDir
    private Path folder;

    private final Queue<JsonObject> calls = new ConcurrentLinkedQueue<>();
    /** The statuses for the next requests that pass the line. */
    private final Queue<Integer> refusals = new ConcurrentLinkedQueue<>();
    /** The reports that were stored, as number and exit code. */
    private final List<String> reports = new CopyOnWriteArrayList<>();

    private final List<String> polls = new CopyOnWriteArrayList<>();
    private final List<AgentStatement> statements = new CopyOnWriteArrayList<>();

    /** The inputs of the runs after a file was put back, which neither cut nor mend the line. */
    private final List<JsonObject> reloads = new ArrayList<>();

    private final List<Integer> ports = new CopyOnWriteArrayList<>();
    private final List<JsonObject> inputs = new ArrayList<>();
    private final List<Instant> times = new ArrayList<>();
    private final List<Duration> pauses = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    /** The exit codes of the next runs of the program, with their side effects. Further runs mend the line, and succeed. */
    private final Queue<IntSupplier> runs = new ArrayDeque<>();

    private HttpServer server;
    private volatile Instant now = Instant.EPOCH;
    private volatile Duration proxyTimeout = Duration.ZERO;
    private int number;
    private String target = "web /hosts/a";
    private String program = "reload";
    private volatile boolean isCut;
    private volatile boolean isIdle;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange http) throws IOException {
        String body = new String(http.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        ports.add(http.getRemoteAddress().getPort());
        if (http.getRequestHeaders().getOrDefault("Connection", List.of()).contains("close")) {
            http.getResponseHeaders().add("Connection", "close");
        }
        if (isCut) {
            pass(proxyTimeout);
            send(http, PROXY_ERROR, "application/problem+json", "{}");
        } else if (!refusals.isEmpty()) {
            send(
                    http,
                    refusals.remove(),
                    "application/problem+json",
                    "{\"kind\": \"TRY_AGAIN\", \"detail\": \"refused\"}");
        } else if (body.isEmpty()) {
            polls.add(http.getRequestURI().getQuery());
            statements.add(AgentStatement.parse(http.getRequestHeaders().getFirst(AgentStatement.HEADER)));
            isIdle = calls.isEmpty();
            send(
                    http,
                    isIdle ? 204 : 200,
                    "application/json",
                    isIdle ? "" : calls.remove().toString());
        } else {
            JsonObject report = JsonParser.parseString(body).getAsJsonObject();
            reports.add(report.get("number") + ":" + (report.has("fell_back") ? "back" : report.get("exit_code")));
            send(http, 204, "", "");
        }
    }

    private static void send(HttpExchange http, int status, String type, String body) throws IOException {
        try (http) {
            http.getResponseHeaders().add("Content-Type", type);
            http.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            if (!body.isEmpty()) {
                http.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** Queues a call whose wanted state is its number. */
    private void call(IntSupplier run, String... flags) {
        number++;
        JsonObject call = JsonParser.parseString(
                        "{path: '/hosts/a', number: %d, wanted: %d, removed: false, certain: true, timeout: 30, rollback: false}"
                                .formatted(number, number))
                .getAsJsonObject();
        call.addProperty("commit", "c".repeat(64));
        List.of(flags).forEach(flag -> call.addProperty(flag, true));
        calls.add(call);
        runs.add(run);
    }

    private synchronized void pass(Duration time) {
        now = now.plus(time);
    }

    private int cut(int code) {
        isCut = true;
        return code;
    }

    private int mend(int code) {
        isCut = false;
        return code;
    }

    private int crash() {
        isCut = true;
        throw new IllegalStateException("crash");
    }

    private int refuse(int status, int count) {
        refusals.addAll(Collections.nCopies(count, status));
        return mend(0);
    }

    private Path out() {
        return folder.resolve("out.json");
    }

    private List<Integer> applied() {
        return inputs.stream().map(input -> input.get("wanted").getAsInt()).toList();
    }

    private void run() throws Exception {
        run(Duration.ofMinutes(5));
    }

    /** Runs a new agent until it is idle, or for some time. */
    private void run(Duration limit) throws Exception {
        isIdle = false;
        Instant end = now.plus(limit);
        AgentClock clock = new AgentClock() {
            @Override
            public Instant now() {
                return now;
            }

            @Override
            public boolean stopsWithin(Duration time) {
                if (time.isZero()) {
                    return now.isAfter(end);
                }
                pauses.add(time);
                pass(time);
                return isIdle || now.isAfter(end);
            }
        };
        AgentRoutes routes = new AgentRoutes(
                "http://127.0.0.1:" + server.getAddress().getPort(),
                () -> "token",
                new CallRequest("web", "/hosts/a", FALL_BACK, false, true));
        try (WantedFile file = new WantedFile(out(), DurableFiles.PRIVATE, log::add);
                CallJournal journal = new CallJournal(folder);
                LastCall last = new LastCall(target, false, AgentStatement.WRITES_FILE, program, log::add)) {
            last.keepIn(folder, "out", true);
            last.keepBeside(file);
            LocalDriver driver = new LocalDriver(file, (input, timeout) -> {
                JsonObject given = JsonParser.parseString(input).getAsJsonObject();
                given.remove("commit");
                if (given.has("tried") && !given.has("attempt")) {
                    given.addProperty("file", Files.readString(out()).strip());
                    given.addProperty("reports", reports.size());
                    reloads.add(given);
                    return new ProgramExit(0, "");
                }
                inputs.add(given);
                times.add(now);
                return new ProgramExit(runs.isEmpty() ? mend(0) : runs.remove().getAsInt(), "hunter2");
            });
            new AgentLoop(routes, driver, last, journal, FALL_BACK, clock, log::add).run();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aCallThatCutsTheLineIsUndoneWhateverItsExitCode(int code) throws Exception {
        call(() -> 0);
        call(() -> 1);
        call(() -> cut(code));
        run();

        assertThat(applied()).containsExactly(1, 2, 3, 1);
        assertThat(inputs.get(3))
                .isEqualTo(
                        JsonParser.parseString(
                                "{path: '/hosts/a', number: 3, wanted: 1, applied: 1, tried: 3, removed: false, certain: false, attempt: 1}"));
        assertThat(Duration.between(times.get(2), times.get(3))).isEqualTo(FALL_BACK);
        assertThat(reports).containsExactly("1:0", "2:1", "3:back");
        assertThat(out()).hasContent("1");
        assertThat(log).noneMatch(line -> line.contains("hunter2"));
        assertThat(ports.get(1)).as("the port of a report").isNotEqualTo(ports.get(0));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("acknowledged.json"))))
                .isEqualTo("rw-------");
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "removed", "rollback", "readded"})
    void firstCallsRemovalsAndRollbacksNeverFallBack(String kind) throws Exception {
        if (!kind.equals("first")) {
            call(() -> 0);
        }
        if (kind.equals("readded")) {
            call(() -> 0, "removed");
        }
        call(() -> cut(0), kind);
        run(FALL_BACK.multipliedBy(3));
        isCut = false;
        run();

        assertThat(inputs).hasSize(number);
        assertThat(reports).endsWith(number + ":0");
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 409, 503})
    void aRefusalByRevtreeProvesTheLineAndAcknowledgesTheState(int status) throws Exception {
        call(() -> 0);
        call(() -> refuse(status, 8));
        call(() -> cut(0));
        run();

        assertThat(applied()).containsExactly(1, 2, 3, 2);
        assertThat(reports.contains("2:0")).as("the report is repeated").isEqualTo(status != 409);
    }

    @Test
    void theWayBackSurvivesACrashInTheCallAndOneInItself() throws Exception {
        call(() -> 0);
        call(this::crash);
        runs.add(this::crash);
        assertThatThrownBy(this::run).hasMessage("crash");
        assertThatThrownBy(this::run).hasMessage("crash");
        isCut = false;
        run();

        assertThat(applied()).containsExactly(1, 2, 1, 1);
        assertThat(reports).containsExactly("1:0", "2:back");
    }

    @Test
    void aRestartKeepsTheDeadline() throws Exception {
        call(() -> 0);
        call(() -> cut(0));
        run(FALL_BACK.dividedBy(2));
        assertThat(applied()).containsExactly(1, 2);
        run();

        assertThat(Duration.between(times.get(1), times.get(2))).isEqualTo(FALL_BACK);
    }

    @Test
    void aFallBackIsReportedBeforeAnyFurtherCallAlsoAfterARestart() throws Exception {
        call(() -> 0);
        call(() -> cut(0));
        runs.addAll(List.of(() -> 1, () -> 0));
        call(() -> 0);
        run(FALL_BACK.multipliedBy(2));
        isCut = false;
        refusals.add(403);
        run();

        assertThat(applied()).containsExactly(1, 2, 1, 1, 3);
        assertThat(reports).containsExactly("1:0", "2:back", "3:0");
    }

    @Test
    void aWayBackThatKeepsFailingIsGivenUpOnlyOnceTheServerAnswers() throws Exception {
        call(() -> 0);
        call(() -> cut(0));
        runs.addAll(Collections.nCopies(6, () -> 1));
        runs.add(() -> mend(1));
        run();

        assertThat(inputs).hasSize(9);
        assertThat(reports).endsWith("2:back");
        assertThat(out()).hasContent("1");
    }

    @Test
    void aCallThatCannotBeRecordedIsNotMade() throws Exception {
        Files.createDirectories(
                DurableFiles.beside(folder.resolve("open.json"), "new").resolve("obstacle"));
        call(() -> 0);
        run();

        assertThat(inputs).isEmpty();
        assertThat(reports).containsExactly("1:74");
    }

    @Test
    void aServerThatIsDownIsAskedWithBackoffAndLoggedOnce() throws Exception {
        Files.writeString(out(), "old");
        isCut = true;
        run();

        assertThat(log).hasSize(1);
        assertThat(pauses.get(0)).isLessThan(Duration.ofSeconds(1));
        assertThat(Set.copyOf(pauses.subList(5, pauses.size())))
                .hasSizeGreaterThan(1)
                .allSatisfy(pause -> assertThat(pause).isBetween(Duration.ofSeconds(15), Duration.ofSeconds(30)));
        assertThat(out()).hasContent("old");
    }

    @Test
    void aReportToASilentServerEndsAtItsLimit() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, server.getAddress().getAddress())) {
            AgentRoutes routes = new AgentRoutes(
                    "http://127.0.0.1:" + silent.getLocalPort(),
                    () -> null,
                    new CallRequest("web", "/hosts/a", FALL_BACK, false, false));

            assertThat(routes.report(new JsonObject(), Duration.ofMillis(20)).fault())
                    .endsWith("no answer in time");
        }
    }

    @Test
    void failuresRemovalsAndRefusalsLeaveTheFileAsItWas() throws Exception {
        call(() -> 1);
        run();
        assertThat(out()).doesNotExist();

        Set<PosixFilePermission> mode = PosixFilePermissions.fromString("rw-r--r--");
        Files.setPosixFilePermissions(Files.writeString(out(), "old"), mode);
        refusals.addAll(List.of(400, 401, 403, 404));
        call(() -> 1);
        call(() -> 0, "removed");
        run();

        assertThat(applied()).containsExactly(1, 2, 3);
        assertThat(out()).hasContent("old");
        assertThat(Files.getPosixFilePermissions(out())).isEqualTo(mode);
    }

    @Test
    void theFileOfAKilledAgentIsPutBackButNotThatOfARunningOne() throws Exception {
        Files.writeString(out(), "old");
        try (WantedFile other = new WantedFile(out(), DurableFiles.PRIVATE, log::add)) {
            call(() -> 0);
            other.backUp(calls.remove());
            other.write(JsonParser.parseString("{wanted: 7}").getAsJsonObject());
            assertThatThrownBy(this::run).hasMessageContaining("another agent");
        }
        assertThat(out()).hasContent("7");
        run();
        run();
        assertThat(out()).hasContent("old");
        assertThat(reloads).map(input -> input.get("file").getAsString()).containsExactly("old");
        assertThat(DurableFiles.beside(out(), "call")).doesNotExist();
        assertThat(DurableFiles.beside(out(), "edited"))
                .as("a text that is not the call's")
                .hasContent("7");
    }

    @Test
    void aStartWithAnotherFileIsLogged() throws Exception {
        Files.writeString(folder.resolve("last-other"), "number=0");
        run();
        assertThat(log).anyMatch(line -> line.contains("--out has CHANGED"));
    }

    @Test
    void theFileOfAPackageIsAChangeUntilTheFirstCall() throws Exception {
        Files.writeString(out(), "default");
        call(() -> 0);
        run();
        assertThat(statements).map(AgentStatement::hasChangedFile).containsExactly(true, false);
        assertThat(DurableFiles.beside(out(), "edited")).hasContent("default");
    }

    @Test
    void anotherProgramIsAChangeUntilTheNextCall() throws Exception {
        call(() -> 0);
        run();
        program = "check";
        call(() -> 0);
        run();
        program = "reload";
        run();
        assertThat(statements).map(AgentStatement::hasChangedFile).containsExactly(false, false, true, false, true);
    }

    @Test
    void aFileThatWasEditedByHandIsKeptBesideTheNewOne() throws Exception {
        call(() -> 0);
        run();
        Files.writeString(out(), "by hand");
        call(() -> 0);
        run();

        assertThat(DurableFiles.beside(out(), "edited")).hasContent("by hand");
    }

    @Test
    void anAgentWithoutItsWayBackOrItsFileAsksForItsState() throws Exception {
        Files.writeString(out(), "1\n");
        call(() -> 0);
        run();
        Files.writeString(out(), "");
        run();

        assertThat(applied()).as("the program runs although the file is equal").containsExactly(1);
        assertThat(polls).map(query -> query.contains("lost=true")).containsExactly(true, false, true);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "20, 1"})
    void theProgramRunsAgainWithTheOldFileAndASlowOneIsReportedFirst(int seconds, int reported) throws Exception {
        Files.writeString(out(), "old");
        call(() -> {
            pass(Duration.ofSeconds(seconds));
            return 65;
        });
        calls.element().add("applied", JsonParser.parseString("{a: 0}"));
        run();

        assertThat(reloads)
                .containsExactly(JsonParser.parseString(
                                "{path: '/hosts/a', number: 1, wanted: {a: 0}, applied: {a: 0}, tried: 1, removed: false, certain: false, file: old, reports: %d}"
                                        .formatted(reported))
                        .getAsJsonObject());
        assertThat(reports).containsOnly("1:65");
    }

    @Test
    void aRestartedAgentNamesItsLastCallAndOnlyChangesAfterItsProgram() throws Exception {
        call(() -> {
            assertThatCode(() -> Files.writeString(out(), "rewritten")).doesNotThrowAnyException();
            return 0;
        });
        run();
        run();
        Files.writeString(out(), "edited");
        run();
        Files.writeString(folder.resolve("last-out"), "number=damaged");
        Files.delete(DurableFiles.beside(out(), "last"));
        run();

        assertThat(statements)
                .map(each -> each.number() + " " + each.hasChangedFile())
                .containsExactly("0 false", "1 false", "1 false", "1 true", "0 false");
        assertThat(polls.subList(1, polls.size())).noneMatch(query -> query.contains("lost"));
    }

    @Test
    void aProxyThatEndsEachWaitCausesNoBackoff() throws Exception {
        proxyTimeout = Duration.ofSeconds(15);
        isCut = true;
        run();

        assertThat(pauses).hasSizeGreaterThan(10).allMatch(pause -> pause.toSeconds() < 1);
    }

    @Test
    void theFileKnowsItsLastCallAndItsTargetWithoutTheStateFolder() throws Exception {
        call(() -> 0);
        run();
        Files.delete(folder.resolve("last-out"));
        run();
        target = "web /hosts/b";
        run();

        assertThat(statements)
                .map(each -> each.number() + " " + each.hasChangedFile())
                .containsExactly("0 false", "1 false", "1 false", "0 true");
        assertThat(log).anyMatch(line -> line.contains("ANOTHER TARGET, web /hosts/a"));
    }

    @Test
    void aLostGroupIsAChangeUnlikeAFirstOne() throws Exception {
        try (LastCall last = new LastCall(target, false, AgentStatement.WRITES_FILE, program, log::add)) {
            last.left("abc");
            assertThat(last.hasLeftOtherThan("abc root:shop")).isFalse();
            last.left("abc root:shop");
            assertThat(last.hasLeftOtherThan("abc")).isTrue();
        }
    }
}
