package io.revtree.simulation;

import io.revtree.CommitId;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.simulation.Device.Call;
import io.revtree.simulation.Device.Write;
import io.revtree.status.Arrival;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.status.TargetStatus.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The wanted state of each device at each commit, and the checks of the status against the devices. It reads the tree and the status through
 * an {@link InstantStore}, after each change of either. Commits are numbered from 0.
 */
final class Model {

    /** Longer than the delay of a request whose caller has stopped waiting. */
    private static final long LANDING_NANOS = TimeUnit.MILLISECONDS.toNanos(2_100);

    private final ConfigRoot root;
    private final Scheduler scheduler;
    private final Trace trace;
    private final List<Device> devices;
    private final List<CommitId> commits = new ArrayList<>();
    private final List<Map<String, String>> wanted = new ArrayList<>();
    private final Map<String, TargetStatus> pending = new HashMap<>();

    /** The time until which a retry of a target may still land. */
    private final Map<String, Long> retries = new HashMap<>();

    /** The beginning of the last retry of a target that was acknowledged. */
    private final Map<String, Long> retried = new HashMap<>();

    private long doubtfulUntil;

    Model(ConfigRoot root, List<Device> devices, Scheduler scheduler, Trace trace) {
        this.root = root;
        this.devices = devices;
        this.scheduler = scheduler;
        this.trace = trace;
    }

    List<Device> devices() {
        return devices;
    }

    Device device(String path) {
        return devices.get(Network.DEVICES.indexOf(path));
    }

    int number(CommitId commit) {
        return commits.indexOf(commit);
    }

    String wanted(Device device, int commit) {
        return Objects.requireNonNull(wanted.get(commit).get(device.path()));
    }

    /** Returns the targets that the status does not show as applied. */
    Map<String, TargetStatus> pending() {
        return pending;
    }

    /** Notes a new commit, and checks the status. */
    void update() {
        ConfigSnapshot head = root.refresh();
        if (!commits.contains(head.commit().id())) {
            Map<String, String> configurations = new TreeMap<>();
            Network.DEVICES.forEach(path -> configurations.put(path, Network.configuration(path, head)));
            trace.add(scheduler.now(), "model", "commit " + commits.size() + " wants " + configurations.values());
            commits.add(head.commit().id());
            wanted.add(configurations);
        }
        pending.clear();
        root.reconcilers().targets(Instance.RECONCILER, TargetQuery.ALL).stream()
                .filter(target -> target.state() != State.APPLIED)
                .forEach(target -> pending.put(target.path(), target));
        trace.add(
                scheduler.now(),
                "model",
                "status "
                        + Network.DEVICES.stream()
                                .map(path -> pending.containsKey(path)
                                        ? pending.get(path).state()
                                        : State.APPLIED)
                                .toList());
        for (Device device : devices) {
            TargetStatus status = pending.get(device.path());
            device.noteApplied(commit -> (status == null || commits.get(commit).equals(status.appliedCommit()))
                    && IntStream.range(commit + 1, commits.size()).noneMatch(removes(device)));
            if (status == null) {
                Long retry = retried.remove(device.path());
                device.check(retry == null || device.callsSince(retry) > 0, "a retry is not followed by a call");
                device.allowRepeat(null);
            } else if (scheduler.now() < retries.getOrDefault(device.path(), 0L)) {
                device.allowRepeat(ReconcilerExemption.REPEAT_AFTER_RETRY);
            } else if (scheduler.now() < doubtfulUntil) {
                device.allowRepeat(ReconcilerExemption.REPEAT_AFTER_UNCERTAIN_WRITE);
            } else if (device.hasUnrecordedLateCall()) {
                device.allowRepeat(ReconcilerExemption.REPEAT_AFTER_LATE_CALL);
            } else if (devices.stream().anyMatch(other -> hasOvertaken(device, other))) {
                device.allowRepeat(ReconcilerExemption.REPEAT_AFTER_REMOVAL);
            }
            checkStatus(device);
        }
    }

    private boolean hasOvertaken(Device device, Device other) {
        return device.hasOvertaken(other, lastAddition(device), lastAddition(other), removes(other));
    }

    private IntPredicate removes(Device device) {
        return commit -> has(device, commit - 1) && !has(device, commit);
    }

    private boolean has(Device device, int commit) {
        return commit >= 0 && !wanted(device, commit).equals(Network.BLANK);
    }

    private int lastAddition(Device device) {
        return IntStream.range(1, commits.size())
                .filter(commit -> !has(device, commit - 1) && has(device, commit))
                .max()
                .orElse(0);
    }

    /** Checks that a device has the newest state if the status calls it applied, or does not list it. */
    void checkStatus(Device device) {
        String newest = wanted(device, commits.size() - 1);
        Write last = device.last();
        device.check(
                pending.containsKey(device.path())
                        || last.configuration().equals(newest)
                        || ReconcilerExemption.LATE_WRITE.excuses(device.isSpoiledBy(last)),
                "the status says applied, but the device has " + last + " instead of '" + newest + "'");
    }

    /** Checks a status that took from some time until now: each device had the state of its commit at one of these moments. */
    void checkArrived(CommitId commit, long since) {
        for (Device device : devices) {
            String state = wanted(device, number(commit));
            List<Write> writes = device.writes();
            int first =
                    (int) writes.stream().filter(write -> write.time() < since).count() - 1;
            List<Write> meanwhile = writes.subList(first, writes.size());
            device.check(
                    meanwhile.stream().anyMatch(write -> write.configuration().equals(state))
                            || ReconcilerExemption.LATE_WRITE.excuses(
                                    meanwhile.stream().anyMatch(device::isSpoiledBy)),
                    "the status says that commit " + number(commit) + " has arrived, but the device has "
                            + device.last());
        }
    }

    /**
     * Checks an answer that a commit has arrived: a call from it or a later one has applied each device, or the calls from earlier
     * ones have left a state that it or a later one wants.
     */
    void check(Arrival arrival) {
        int commit = number(arrival.commit());
        for (Device device : arrival.isComplete() ? devices : List.<Device>of()) {
            boolean isApplied = false;
            String left = Network.BLANK;
            for (Write write : device.writes()) {
                Call call = write.call();
                if (call != null && call.commit >= commit) {
                    isApplied |= !write.configuration().equals(Device.GARBLED);
                } else if (!ReconcilerExemption.LATE_WRITE.excuses(device.isSpoiledBy(write))) {
                    left = write.configuration();
                }
            }
            device.check(
                    isApplied
                            || IntStream.range(commit, commits.size())
                                    .mapToObj(later -> wanted(device, later))
                                    .anyMatch(left::equals),
                    "commit " + commit + " is said to have arrived, but the device has " + device.last());
        }
    }

    /** Checks that each pending target has failed for its newest state, which the driver gives as the error. */
    void checkRefusals() {
        pending.forEach((path, target) -> device(path)
                .check(
                        wanted(device(path), commits.size() - 1).equals(target.error()),
                        "the target waits after a change: " + target));
    }

    /** Runs a retry, which must be followed by a call, and is a cause for repeating one. */
    void retrying(String path, Runnable retry) {
        retries.put(path, Long.MAX_VALUE);
        device(path).allowRepeat(pending.containsKey(path) ? ReconcilerExemption.REPEAT_AFTER_RETRY : null);
        long began = scheduler.now();
        try {
            retry.run();
            retried.put(path, began);
        } finally {
            retries.put(path, scheduler.now() + LANDING_NANOS);
        }
    }

    /** Notes that the lease has a new holder, who repeats the calls that are recorded as open. */
    void takenOver() {
        pending.values().stream()
                .filter(target -> target.attempts() > 0)
                .map(target -> device(target.path()))
                .forEach(device -> device.noteTakeover(commits.size(), removes(device)));
    }

    /** Notes a write of the records without an answer or without the lease, which may record calls that never start. */
    void noteUncertainWrite() {
        doubtfulUntil = scheduler.now() + LANDING_NANOS;
        pending.keySet().forEach(path -> device(path).allowRepeat(ReconcilerExemption.REPEAT_AFTER_UNCERTAIN_WRITE));
    }
}
