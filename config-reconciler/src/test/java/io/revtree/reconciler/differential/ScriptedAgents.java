package io.revtree.reconciler.differential;

import io.revtree.reconciler.differential.LedgerAdapter.DueCall;
import io.revtree.reconciler.differential.LedgerAdapter.Input;
import io.revtree.reconciler.differential.LedgerAdapter.LedgerSession;
import io.revtree.reconciler.differential.LedgerAdapter.Report;
import io.revtree.reconciler.differential.LedgerAdapter.RoundSteps;
import io.revtree.reconciler.differential.LedgerAdapter.Schedule;
import io.revtree.reconciler.differential.LedgerAdapter.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The agents of a history, one for each path, and the steps that {@code AgentDispatcher} takes for their requests. */
final class ScriptedAgents implements ScriptedInstance.Calls {

    /** The state of one agent. */
    private static final class AgentHost {
        long number;
        String commit = "";
        long numberBefore;
        String commitBefore = "";
        boolean isLasting = true;
        boolean hasChangedFile;
        int effects = 3;

        /** The input of the running program; null if the agent waits. */
        @Nullable
        String input;

        boolean fallsBack;

        Statement statement() {
            return new Statement(number, commit, "", isLasting, hasChangedFile, effects);
        }
    }

    private final ScriptWorld world;
    private final HistoryTranscript transcript;
    private final ScriptedDevices devices;
    private final SortedMap<String, AgentHost> hosts = new TreeMap<>();
    private final List<String> asking = new ArrayList<>();
    private final List<Input> begun = new ArrayList<>();
    private final int promptPercent;
    private final Duration fallBack;
    private boolean showsLostCommits;

    ScriptedAgents(ScriptWorld world, ScriptedDevices devices) {
        this.world = world;
        this.transcript = world.transcript;
        this.devices = devices;
        this.promptPercent = world.any(60, 90, 100);
        this.fallBack = Duration.ofSeconds(world.any(0, 30, 30));
    }

    @Override
    public List<Consumer<RoundSteps>> outcomes(LedgerSession instance, Schedule last) {
        Stream.concat(last.followed().keySet().stream(), last.sought().keySet().stream())
                .forEach(path -> hosts.computeIfAbsent(path, same -> newHost()));
        Instant now = world.thread.instant();
        List<Consumer<RoundSteps>> sightings = new ArrayList<>();
        List<Consumer<RoundSteps>> reports = new ArrayList<>();
        asking.clear();
        if (world.has(Feature.STATEMENTS) && !hosts.isEmpty() && world.chance(30)) {
            // Mostly the same host, so that one disturbance meets the results of another.
            disturb(
                    instance,
                    world.chance(60) ? hosts.firstKey() : world.anyOf(List.copyOf(hosts.keySet())),
                    sightings,
                    reports);
        }
        hosts.forEach((path, host) -> {
            DueCall due = last.followed().get(path);
            boolean isSilent = devices.isOff(path) || !world.chance(promptPercent);
            if (due != null && due.openNumber() != 0 && (isSilent || host.input == null) && world.chance(25)) {
                reports.add(report(instance, path, due.openNumber(), Report.UNREPORTED));
            } else if (isSilent) {
                return;
            } else if (host.input != null) {
                reports.add(report(instance, path, host.number, run(path, host, host.input)));
            } else if (host.fallsBack) {
                host.fallsBack = false;
                reports.add(report(instance, path, host.number, Report.FELL_BACK));
            } else {
                asking.add(world.random.nextInt(asking.size() + 1), path);
                boolean isSought = last.sought().containsKey(path);
                boolean isNew = isSought && world.chance(85);
                if (isSought || world.chance(50)) {
                    sightings.add(steps -> steps.seen(path, now, isNew));
                }
                state(instance, path, host.statement(), false, List.of(path), sightings);
            }
        });
        transcript.action(
                "asking",
                asking.stream()
                        .map(path -> path.substring(path.lastIndexOf('/') + 1))
                        .toList());
        if (world.chance(50) && last.hasSilentAgents().test(now)) {
            transcript.answer("has silent agents");
            sightings.add(RoundSteps::missSilent);
        }
        sightings.add(steps -> {
            String alarm = steps.raiseAlarm();
            showsLostCommits = steps.showsLostCommits();
            transcript.state("dispute", () -> alarm + " " + showsLostCommits);
        });
        sightings.addAll(reports);
        return sightings;
    }

    private AgentHost newHost() {
        AgentHost host = new AgentHost();
        host.effects = world.any(1, 2, 3, 3);
        return host;
    }

    private void state(
            LedgerSession instance,
            String path,
            Statement statement,
            boolean hasTwin,
            List<String> served,
            List<Consumer<RoundSteps>> sightings) {
        Consumer<RoundSteps> finding = instance.check(path, statement, hasTwin, served);
        if (finding != null) {
            transcript.answer("finding", path, statement);
            sightings.add(finding);
            if (world.chance(10)) {
                sightings.add(finding); // as from a second server
            }
            sightings.add(steps -> steps.seen(path, world.thread.instant(), false));
        }
    }

    /** Lets something happen to a host that the records do not know of. */
    private void disturb(
            LedgerSession instance,
            String path,
            List<Consumer<RoundSteps>> sightings,
            List<Consumer<RoundSteps>> reports) {
        AgentHost host = Objects.requireNonNull(hosts.get(path));
        int kind = host.hasChangedFile && world.chance(50) ? 2 : world.random.nextInt(14);
        transcript.action("disturbance", kind, "of", path);
        switch (kind) {
            case 0 -> hosts.put(path, newHost());
            case 1 -> {
                host.number = host.numberBefore;
                host.commit = host.commitBefore;
                host.input = null;
            }
            case 2, 3 -> host.hasChangedFile = !host.hasChangedFile;
            case 4, 5 -> host.effects = host.effects == 3 ? world.any(0, 1, 2) : 3;
            case 6 -> host.isLasting = !host.isLasting;
            case 7 -> reports.add(steps -> steps.lost(path));
            case 8 -> state(instance, path, host.statement(), true, List.of(path), sightings);
            case 9 -> {
                long number = Math.max(1, host.number + world.any(-1, 0, 1, 1_000));
                Statement foreign = new Statement(number, "ab".repeat(32), world.any("", "", path), true, false, 3);
                state(instance, path, foreign, false, world.chance(70) ? List.of(path) : world.targets(), sightings);
            }
            case 10 -> reports.add(steps -> transcript.answer(steps.targetsAt(world.any("/", "/sites/b", path))));
            case 11 -> reports.add(report(instance, path, Math.max(1, host.numberBefore), Report.FELL_BACK));
            default ->
                reports.add(report(
                        instance,
                        path,
                        Math.max(1, world.any(host.number, host.numberBefore)),
                        world.any(Report.values())));
        }
    }

    private Report run(String path, AgentHost host, String input) {
        host.input = null;
        if (world.has(Feature.FLAKY_CALLS) && world.chance(12)) {
            return world.any(Report.FAILED, Report.FAILED, Report.REFUSED, Report.FELL_BACK);
        }
        return switch (devices.apply(path, input)) {
            case REFUSED -> Report.REFUSED;
            case FAILS -> Report.FAILED;
            case SICKENS -> {
                host.fallsBack = world.chance(60);
                yield host.fallsBack ? Report.APPLIED : Report.FELL_BACK;
            }
            case CUTS_OFF, NONE -> Report.APPLIED;
        };
    }

    private Consumer<RoundSteps> report(LedgerSession instance, String path, long number, Report report) {
        transcript.action("report", path, number, report);
        Input fetched = instance.readFetched(path, number);
        boolean isRead = fetched != null && transcript.attempt(() -> read(fetched));
        boolean isGone = world.has(Feature.PRUNES) && world.chance(5);
        Input call = !isGone && (isRead || report != Report.APPLIED) ? fetched : null;
        String error = report == Report.APPLIED ? "" : "the program has ended as " + report + " at " + path;
        return steps -> transcript.answer("counts", path, steps.end(path, number, call, report, error, true));
    }

    private String read(Input call) {
        CallReading reading = new CallReading(transcript, call, true);
        reading.states();
        reading.declared(call.declaredReads(), call.readsReferences());
        return reading.text();
    }

    @Override
    public void begin(RoundSteps steps, Schedule last, boolean holdsLease) {
        begun.clear();
        Instant now = world.thread.instant();
        List<String> chosen = asking.stream()
                .filter(path -> {
                    DueCall due = last.followed().get(path);
                    return due == null
                            ? world.chance(10)
                            : due.nextTry() == null || !due.nextTry().isAfter(now);
                })
                .filter(path -> steps.isRecorded(path, host(path).statement()))
                .toList();
        for (Input call : steps.fetch(chosen, path -> fallBack)) {
            if (steps.handOver(call, host(call.path()).statement())) {
                begun.add(call);
            }
        }
    }

    private AgentHost host(String path) {
        return Objects.requireNonNull(hosts.get(path));
    }

    @Override
    public void committed(LedgerSession instance, ScriptedOptions options) {
        for (Input call : begun) {
            AgentHost host = host(call.path());
            if (world.has(Feature.FLAKY_CALLS) && world.chance(5)) {
                transcript.action("undelivered", call.path());
                continue;
            }
            transcript.attempt(() -> {
                host.input = read(call);
                host.numberBefore = host.number;
                host.commitBefore = host.commit;
                host.number = call.number();
                host.commit = call.commit().toString();
                host.hasChangedFile = false;
            });
        }
        begun.clear();
        if (showsLostCommits) {
            showsLostCommits = false;
            instance.markDriverRecordsAsCopies();
        }
    }

    @Override
    public void leaseLost() {
        asking.clear();
        begun.clear();
    }
}
