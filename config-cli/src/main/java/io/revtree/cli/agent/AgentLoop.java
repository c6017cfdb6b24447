package io.revtree.cli.agent;

import com.google.gson.JsonObject;
import io.revtree.cli.agent.CallJournal.Progress;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.reconciler.internal.engine.ProgramExit;
import io.revtree.service.agent.FileHints;
import io.revtree.service.client.AgentRoutes;
import io.revtree.service.client.AgentRoutes.Result;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The loop of an agent: fetch a call, make it, report it, and fall back if the report gets no answer. It logs neither values nor the
 * output of a program, because only the server can remove secrets from them. One thread runs it.
 */
final class AgentLoop {
    private static final Duration PAUSE_FIRST = Duration.ofSeconds(1);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(30);
    private static final Duration REPORT_LIMIT = Duration.ofMinutes(1);

    /** A request that lasts so long has probably waited at the server, until a proxy has ended it. */
    private static final Duration LONG_WAIT = Duration.ofSeconds(2);

    /** The time for one report. An agent that starts after its deadline still gets it. */
    private static final Duration LAST_CHANCE = Duration.ofSeconds(5);

    /** A way back that has failed so often is reported between its attempts, so that a further call can repair the device. */
    private static final int UNREPORTED_ATTEMPTS = 5;

    /** With EX_TEMPFAIL of sysexits.h. */
    private static final ProgramExit KILLED = new ProgramExit(75, "the agent ended during the call");

    private final AgentRoutes server;
    private final LocalDriver driver;
    private final LastCall last;
    private final @Nullable CallJournal journal;
    private final Duration fallBack;
    private final AgentClock clock;
    private final Consumer<String> log;
    private volatile CompletableFuture<Result> poll = new CompletableFuture<>();
    private String lastFault = "";
    private boolean hasToldOfLostFile;
    private boolean hasToldOfSpelling;

    /** Creates an agent, which falls back only if it has a journal. */
    AgentLoop(
            AgentRoutes server,
            LocalDriver driver,
            LastCall last,
            @Nullable CallJournal journal,
            Duration fallBack,
            AgentClock clock,
            Consumer<String> log) {
        this.server = server;
        this.driver = driver;
        this.last = last;
        this.journal = journal;
        this.fallBack = fallBack;
        this.clock = clock;
        this.log = log;
    }

    /** Runs until the clock stops it. A call that has begun is finished, and its report is tried once. */
    void run() throws IOException, InterruptedException {
        if (driver.file() != null) {
            recover(driver.file());
        }
        if (journal != null) {
            resume(journal);
        }
        int failures = 0;
        while (!clock.stopsWithin(failures == 0 ? Duration.ZERO : pause(failures))) {
            failures = serve(failures);
        }
    }

    /** Undoes the file of a call in which the agent was killed. */
    private void recover(WantedFile file) throws IOException, InterruptedException {
        JsonObject call = file.interruptedCall();
        if (call != null && !file.isLost()) {
            keepEdited(call);
        }
        file.restore();
        if (call != null && !file.isLost()) {
            log.accept(name(call) + ": " + KILLED.output());
            reload(call);
        }
    }

    /** Ends the wait for a call, from any thread, once the clock has stopped the agent. */
    void wake() {
        poll.complete(Result.unanswered(""));
    }

    /** Asks for one call and makes it. Returns the new number of failures, which sets the pause before the next request. */
    private int serve(int failures) throws IOException, InterruptedException {
        Instant asked = clock.now();
        driver.noteAccess();
        // Without an acknowledged call, the next change would have no way back.
        poll = server.call(
                driver.hasLostFile() || (journal != null && !journal.hasAcknowledged()),
                last.statement(driver.digest()));
        if (clock.stopsWithin(Duration.ZERO)) {
            wake();
        }
        Result answer = poll.join();
        if (answer.isMistake()) {
            throw new CommandFault(answer.fault());
        }
        if (logged(answer).status() != 200) {
            if (answer.status() == 204 && clock.now().isAfter(asked.plus(PAUSE_FIRST))) {
                if (driver.hasLostFile() && !hasToldOfLostFile) {
                    log.accept(
                            "the file is missing, and no call has come yet; unless revtree status --pending shows a failure or a hold, check the path");
                }
                hasToldOfLostFile = driver.hasLostFile();
                return 0;
            }
            return !answer.isAnswered() && clock.now().isAfter(asked.plus(LONG_WAIT)) ? 1 : failures + 1;
        }
        if (answer.body().has(FileHints.RESPELLED) && !hasToldOfSpelling) {
            hasToldOfSpelling = true;
            log.accept(
                    "warning: the file spells names or numbers differently from the imported files, or has an added key, so its"
                            + " program may misread it;"
                            + " add --native to revtree reconcile");
        }
        make(answer.body());
        // A program that moves its file away would be called without a pause.
        return driver.hasLostFile() ? failures + 1 : 0;
    }

    private void make(JsonObject call) throws IOException, InterruptedException {
        if (!call.get("removed").getAsBoolean()
                && !driver.hasLostFile()
                && (last.isUnknown() || last.hasLeftOtherThan(driver.digest()))) {
            keepEdited(call);
        }
        last.begin(call);
        if (journal == null) {
            deliver(apply(call));
            return;
        }
        try {
            journal.begin(call);
        } catch (IOException e) {
            deliver(ended(call, LocalDriver.failure(e)));
            return;
        }
        settle(journal, call, apply(call), fallBack);
    }

    private void keepEdited(JsonObject call) {
        WantedFile file = driver.file();
        try {
            if (file != null && !file.hasTextOf(call)) {
                log.accept(
                        name(call) + ": the file has changed since the last call; a copy is in " + file.keepEdited());
            }
        } catch (IOException | CommandFault e) {
            log.accept(name(call) + ": the file has changed since the last call, and cannot be copied");
        }
    }

    /** Makes a call, and returns its report. A service that a rejected file has stopped gets the old one, even if no server answers. */
    private JsonObject apply(JsonObject call) throws InterruptedException {
        Instant late = clock.now()
                .plus(Duration.ofSeconds(call.get("timeout").getAsLong()).dividedBy(4));
        LocalDriver.Outcome outcome = driver.apply(call, false);
        JsonObject report = ended(call, outcome.exit());
        if (outcome.needsReload()) {
            if (clock.now().isAfter(late)) {
                Result _ = send(report, LAST_CHANCE); // after a second run, it might come too late to count
            }
            reload(call);
        }
        last.left(driver.digest());
        return report;
    }

    private void reload(JsonObject call) throws InterruptedException {
        int code = driver.reload(call).code();
        log.accept(name(call) + ": the old file is restored, and the program "
                + (code == 0 ? "has run with it" : "fails with it too, with exit code " + code));
    }

    /** Takes up the call that an earlier process has left open. */
    private void resume(CallJournal files) throws IOException, InterruptedException {
        JsonObject call = files.openCall();
        if (call == null) {
            return;
        }
        Progress progress = files.progress();
        if (progress == null) {
            settle(files, call, ended(call, KILLED), fallBack);
        } else if (progress.isFallingBack()) {
            fallBack(files, call);
        } else if (progress.report().has("fell_back")) {
            reportFallBack(files, progress.report());
        } else {
            // After a reboot, the time of day can be wrong in either direction.
            settle(files, call, progress.report(), min(fallBack, max(LAST_CHANCE, until(progress.deadline()))));
        }
    }

    /** Repeats a report until Revtree answers, or falls back after some time. A failed program can have cut the line too. */
    private void settle(CallJournal files, JsonObject call, JsonObject report, Duration time)
            throws IOException, InterruptedException {
        Instant deadline = clock.now().plus(time);
        save(files, new Progress(report, deadline, false));
        boolean isRemoval = call.get("removed").getAsBoolean();
        boolean hasWayBack =
                files.hasAcknowledged() && !isRemoval && !call.get("rollback").getAsBoolean();
        for (int attempt = 1; !hasWayBack || attempt == 1 || clock.now().isBefore(deadline); attempt++) {
            // One connection that hangs must not use up all of the time.
            Result answer = send(
                    report, hasWayBack ? min(until(deadline), max(LAST_CHANCE, fallBack.dividedBy(2))) : REPORT_LIMIT);
            if (answer.isAnswered()) {
                if (report.get("exit_code").getAsInt() == 0) {
                    files.acknowledge(isRemoval);
                }
                files.end();
                if (!isFinal(answer, report) && !clock.stopsWithin(pause(1))) {
                    deliver(report);
                }
                return;
            }
            if (clock.stopsWithin(hasWayBack ? pauseBefore(deadline) : pause(attempt))) {
                return;
            }
        }
        fallBack(files, call);
    }

    private void fallBack(CallJournal files, JsonObject call) throws IOException, InterruptedException {
        log.accept(name(call) + ": no answer to its report; falling back to the last acknowledged state");
        JsonObject report = reportOf(call);
        report.addProperty("fell_back", true);
        save(files, new Progress(report, clock.now(), true));
        JsonObject back = files.wayBack(call);
        for (int attempt = 1; ; attempt++) {
            back.addProperty("attempt", attempt);
            ProgramExit exit = driver.apply(back, true).exit();
            last.left(driver.digest());
            if (exit.code() == 0) {
                break;
            }
            if (attempt == 1) {
                log.accept(name(call) + ": falling back failed with exit code " + exit.code() + "; trying again");
            }
            if (attempt >= UNREPORTED_ATTEMPTS && isFinal(send(report, REPORT_LIMIT), report)) {
                log.accept(name(call) + ": falling back still fails; giving up, since the server answers again");
                files.end();
                return;
            }
            if (clock.stopsWithin(pause(attempt))) {
                return;
            }
        }
        save(files, new Progress(report, clock.now(), false));
        log.accept(name(call) + ": fell back");
        reportFallBack(files, report);
    }

    private void reportFallBack(CallJournal files, JsonObject report) throws IOException {
        if (deliver(report)) {
            files.end();
        }
    }

    /** A full disk must not keep a device from its way back. */
    private void save(CallJournal files, Progress progress) {
        try {
            files.save(progress);
        } catch (IOException e) {
            log.accept("the progress of the call cannot be saved: " + e);
        }
    }

    /** Repeats a report until its answer is final. Returns false if the agent is stopped before. */
    private boolean deliver(JsonObject report) {
        for (int attempt = 1; !isFinal(send(report, REPORT_LIMIT), report); attempt++) {
            if (clock.stopsWithin(pause(attempt))) {
                return false;
            }
        }
        return true;
    }

    /** A dropped report only repeats its call. After a fall-back, that call would cut the line again. */
    private static boolean isFinal(Result answer, JsonObject report) {
        return switch (answer.status()) {
            case 204, 409 -> true;
            case 401, 408, 429 -> false;
            default -> answer.status() / 100 == 4 && !report.has("fell_back");
        };
    }

    private Result send(JsonObject report, Duration limit) {
        return logged(server.report(report, limit));
    }

    /** Logs a fault when it begins and when it ends. */
    private Result logged(Result answer) {
        if (!answer.fault().equals(lastFault)
                && (answer.isAnswered() || !answer.fault().isEmpty())) {
            lastFault = answer.fault();
            log.accept(lastFault.isEmpty() ? "the server accepts requests again" : lastFault);
        }
        return answer;
    }

    /** Logs the end of a call, and returns its report. */
    private JsonObject ended(JsonObject call, ProgramExit exit) {
        JsonObject report = reportOf(call);
        report.addProperty("exit_code", exit.code());
        if (exit.code() == 0) {
            log.accept(name(call) + (call.get("removed").getAsBoolean() ? ": removed" : ": applied"));
        } else {
            report.addProperty("output", exit.output());
            log.accept(name(call) + ": failed with exit code " + exit.code() + "; revtree status shows the output");
        }
        return report;
    }

    private static JsonObject reportOf(JsonObject call) {
        JsonObject report = new JsonObject();
        report.add("path", call.get("path"));
        report.add("number", call.get("number"));
        return report;
    }

    private static String name(JsonObject call) {
        return "call " + call.get("number") + " for " + call.get("path").getAsString();
    }

    /** Returns the backoff after some failures. Its jitter keeps a fleet from returning all at once. */
    private static Duration pause(int failures) {
        long millis = min(PAUSE_MAX, PAUSE_FIRST.multipliedBy(1L << Math.min(failures - 1, 10)))
                .toMillis();
        return Duration.ofMillis(ThreadLocalRandom.current().nextLong(millis / 2, millis));
    }

    /** Returns a short pause, or all of the time if too little would remain for a further report. */
    private Duration pauseBefore(Instant deadline) {
        Duration pause = pause(2);
        Duration left = until(deadline);
        return left.minus(pause).compareTo(PAUSE_FIRST) < 0 ? left : pause;
    }

    private Duration until(Instant time) {
        return max(Duration.ZERO, Duration.between(clock.now(), time));
    }

    private static Duration min(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    private static Duration max(Duration a, Duration b) {
        return a.compareTo(b) > 0 ? a : b;
    }
}
