package io.revtree.reconciler.differential;

import com.google.protobuf.Message;
import io.revtree.reconciler.differential.LedgerAdapter.Input;
import io.revtree.reconciler.differential.LedgerAdapter.LedgerSession;
import io.revtree.reconciler.differential.LedgerAdapter.ReadKind;
import io.revtree.reconciler.differential.LedgerAdapter.RoundSteps;
import io.revtree.reconciler.differential.LedgerAdapter.Schedule;
import io.revtree.reconciler.differential.ScriptedDevices.Harm;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The calls and observations of a driver, which is a program with declared reads or Java code with reads of its own. */
final class ScriptedDriver implements ScriptedInstance.Calls {

    /** @param input the text of all that the call has read; null if a read has failed */
    private record OpenCall(Input call, @Nullable String input) {}

    private final ScriptWorld world;
    private final HistoryTranscript transcript;
    private final ScriptedDevices devices;
    private final List<OpenCall> open = new ArrayList<>();

    /** The calls of earlier holders of the lease, and ended ones whose transaction may run again. */
    private final List<Consumer<RoundSteps>> late = new ArrayList<>();

    private final List<Input> begun = new ArrayList<>();
    private final int promptPercent;
    private final int habit;
    private final boolean repairs;
    private int concurrency = 1;

    ScriptedDriver(ScriptWorld world, ScriptedDevices devices) {
        this.world = world;
        this.transcript = world.transcript;
        this.devices = devices;
        this.promptPercent = world.any(50, 85, 100);
        this.habit = world.random.nextInt(10);
        this.repairs = world.chance(50);
    }

    @Override
    public List<Consumer<RoundSteps>> outcomes(LedgerSession instance, Schedule last) {
        List<Consumer<RoundSteps>> outcomes = new ArrayList<>();
        if (!late.isEmpty() && world.chance(12)) {
            transcript.action("late outcome");
            outcomes.add(late.remove(0));
        }
        for (OpenCall each : List.copyOf(open)) {
            if (world.chance(promptPercent)) {
                open.remove(each);
                Consumer<RoundSteps> outcome =
                        each.call.number() == 0 ? observation(each.call) : outcome(each.call, each.input);
                outcomes.add(outcome);
                if (world.has(Feature.TAKEOVERS) && world.chance(4)) {
                    late.add(outcome);
                }
            } else if (each.call.number() != 0 && world.has(Feature.FLAKY_CALLS) && world.chance(20)) {
                transcript.action("overdue", each.call.path());
                outcomes.add(steps -> steps.overdue(each.call, "the call timed out, and has not ended yet"));
            }
        }
        return outcomes;
    }

    private Consumer<RoundSteps> observation(Input call) {
        String drift = devices.isSick(call.path()) || world.chance(10) ? "the vlan differs" : null;
        transcript.action("observed", call.path(), HistoryTranscript.text(drift));
        return steps -> steps.observed(call, drift, repairs);
    }

    private Consumer<RoundSteps> outcome(Input call, @Nullable String input) {
        String path = call.path();
        Duration backoff = Duration.ofSeconds(world.any(5, 20, 90));
        if (input == null) {
            return failure(call, "the input cannot be read", backoff, false);
        }
        if (devices.isOff(path)) {
            if (!call.mayBeAbsent()) {
                return failure(call, "no route to " + path, backoff, true);
            }
            transcript.action("unreached", path);
            return steps -> steps.unreached(call, "no route to " + path, backoff);
        }
        if (world.has(Feature.FLAKY_CALLS) && world.chance(12)) {
            if (world.chance(25)) {
                transcript.action("abandoned", path);
                return steps -> steps.abandoned(call);
            }
            return failure(
                    call,
                    "busy for " + world.random.nextInt(100) + " s",
                    world.chance(25) ? null : backoff,
                    world.chance(80));
        }
        Harm harm = devices.apply(path, input);
        if (harm == Harm.REFUSED || harm == Harm.FAILS || (harm == Harm.CUTS_OFF && world.chance(60))) {
            return failure(
                    call,
                    path.substring(path.lastIndexOf('/') + 1) + ": bad value " + harm.value,
                    harm == Harm.REFUSED ? null : backoff,
                    true);
        }
        transcript.action("succeeded", path);
        return steps -> steps.succeeded(call);
    }

    private Consumer<RoundSteps> failure(
            Input call, String error, @Nullable Duration usualBackoff, boolean isOfDevice) {
        boolean mayBackOff =
                !call.isOfMove() || !world.has(Feature.WAVES) || world.has(Feature.BACKOFFS_OF_MOVES_IN_WAVES);
        Duration backoff = mayBackOff ? usualBackoff : null;
        transcript.action("failed", call.path(), error, HistoryTranscript.text(backoff), isOfDevice);
        return steps -> steps.failed(call, error, backoff, isOfDevice);
    }

    @Override
    public void begin(RoundSteps steps, Schedule last, boolean holdsLease) {
        begun.clear();
        if (!holdsLease) {
            return;
        }
        Instant now = world.thread.instant();
        List<String> due = new ArrayList<>();
        last.followed().forEach((path, entry) -> {
            if (!isBusy(path) && (entry.nextTry() == null || !entry.nextTry().isAfter(now))) {
                due.add(world.random.nextInt(due.size() + 1), path);
            }
        });
        // An agenda may be out of date, so the ledger has to refuse a target that is not due.
        String stray = world.anyOf(world.places);
        if (world.chance(15) && !isBusy(stray) && !due.contains(stray)) {
            due.add(stray);
        }
        List<String> chosen = due.subList(0, Math.min(due.size(), Math.max(0, concurrency - open.size())));
        int firstPart = world.random.nextInt(chosen.size() + 1);
        begun.addAll(steps.begin(chosen.subList(0, firstPart)));
        begun.addAll(steps.begin(chosen.subList(firstPart, chosen.size())));
        if (world.has(Feature.DRIFT) && !steps.isPaused() && world.chance(30)) {
            begun.addAll(steps.observations(world.chance(50) ? "" : world.anyOf(world.places), 3, this::isBusy));
        }
    }

    private boolean isBusy(String path) {
        return open.stream().anyMatch(each -> each.call.path().equals(path));
    }

    @Override
    public void committed(LedgerSession instance, ScriptedOptions options) {
        concurrency = options.concurrency();
        for (Input call : begun) {
            CallReading reading = new CallReading(transcript, call, !options.isSealed());
            boolean isRead = transcript.attempt(() -> {
                Message wanted = reading.states();
                if (options.reads() != null) {
                    reading.declared(options.reads(), options.readsReferences());
                } else if (wanted != null && world.has(Feature.READS)) {
                    readAsJava(reading, call.path(), wanted);
                }
            });
            open.add(new OpenCall(call, isRead ? reading.text() : null));
        }
        begun.clear();
    }

    private void readAsJava(CallReading reading, String path, Message wanted) {
        Object profile = wanted.getField(wanted.getDescriptorForType().findFieldByName("profile"));
        if (habit != 0 && !profile.equals("")) {
            reading.read(habit % 2 == 0 ? ReadKind.NODE : ReadKind.SUBTREE, "/profiles/" + profile);
        }
        switch (habit) {
            case 0 -> reading.read(ReadKind.SUBTREE, "/profiles");
            case 1 -> reading.read(ReadKind.NODE, path.substring(0, path.indexOf("/switches")));
            case 2 -> reading.read(world.any(ReadKind.KEYS, ReadKind.COUNT), "/profiles");
            case 3 -> reading.read(ReadKind.EXISTS, "/profiles/p3");
            case 4 -> reading.read(ReadKind.FIND, "/profiles/*");
            case 5 -> reading.read(ReadKind.NODE, world.any("/", "/settings"));
            case 6 -> reading.read(ReadKind.SUBTREE, world.places.get(0));
            case 7 -> reading.read(ReadKind.EXISTS, world.places.get(0) + "/ports/2");
            case 8 -> reading.read(ReadKind.NODE, path + "/ports/1");
            default -> {}
        }
    }

    @Override
    public void leaseLost() {
        for (OpenCall each : open) {
            if (each.call.number() != 0 && each.input != null && world.chance(80)) {
                late.add(world.chance(85) ? steps -> steps.abandoned(each.call) : steps -> steps.succeeded(each.call));
            }
        }
        open.clear();
        begun.clear();
    }
}
