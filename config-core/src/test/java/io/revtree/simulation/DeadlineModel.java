package io.revtree.simulation;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigRoot;
import io.revtree.status.Deadline;
import io.revtree.status.DeadlineStatus;
import io.revtree.status.DeadlineStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Model of commits with deadlines. It sees each move of a branch and of the records at the moment at which it happens, and hears
 * what callers ask and are told.
 */
final class DeadlineModel {

    private static final Pattern TAKING_BACK =
            Pattern.compile("(?:not confirmed within \\w+|rolled back by (\\w+)): (\\p{XDigit}+)");

    /** Time for a keeper to see a commit, and to decide it when it is due. */
    private static final long LATE_NANOS_MAX = Duration.ofSeconds(4).toNanos();

    /** The process that sent a value of a ref, and what its wall clock showed then. */
    record Sender(DeadlineProcess process, Instant clock) {}

    /** A call that commits, and what became of it. */
    static final class Request {
        final String message;
        final DeadlineProcess maker;
        final @Nullable Duration within;
        final long began;

        /** The branch that it merges; null for an edit. */
        @Nullable
        String merges;

        /** The names of those who have asked for a rollback, whether or not an answer came. */
        final Set<String> rollbacks = new HashSet<>();

        boolean mayBeConfirmed;
        boolean hasFailed;

        /** The time by which the recorded deadline has moved. */
        Duration shift = Duration.ZERO;

        /** The time by which the deadline must have moved, by what callers were told. */
        Duration extended = Duration.ZERO;

        /** The ends that callers were told of, each with the call that told it. */
        final Map<State, String> promised = new HashMap<>();

        /** The same for refused confirmations, which promise nothing if the way back is vetoed afterwards. */
        final Map<State, String> refusals = new HashMap<>();

        private boolean isConfirmedAfterVeto;
        private @Nullable Commit commit;
        private @Nullable DeadlineStatus status;
        private @Nullable Commit result;
        private @Nullable Sender decider;
        private long landed;
        private long decided;

        private Request(String message, DeadlineProcess maker, @Nullable Duration within, long began) {
            this.message = message;
            this.maker = maker;
            this.within = within;
            this.began = began;
        }

        CommitId id() {
            return Objects.requireNonNull(commit).id();
        }

        DeadlineStatus status() {
            return Objects.requireNonNull(status);
        }

        boolean isWaiting() {
            return status().state() == State.WAITING;
        }

        /** Returns the time of the scheduler at which the commit is about due. */
        long due() {
            return landed + Objects.requireNonNull(within).plus(shift).toNanos();
        }

        @Override
        public String toString() {
            return message + (commit == null ? "" : " (" + commit.id() + ")");
        }
    }

    private final DeadlineSimulation simulation;
    private final ConfigRoot observer;
    private final Map<String, Request> requests = new HashMap<>();
    private final List<Request> withDeadline = new ArrayList<>();
    private final Map<String, ExpectedAdapters> contents = new HashMap<>();
    private final Map<String, Long> sequences = new HashMap<>();
    private final Map<CommitId, String> mergeable = new HashMap<>();

    /** @param observer a root whose calls let no other thread run */
    DeadlineModel(DeadlineSimulation simulation, ConfigRoot observer) {
        this.simulation = simulation;
        this.observer = observer;
        observer.branches().forEach((branch, head) -> {
            ExpectedAdapters content = new ExpectedAdapters(simulation::reached);
            boolean _ = content.changed(head.id(), nodesAt(head));
            contents.put(branch, content);
            sequences.put(branch, head.sequence());
            mergeable.put(head.id(), branch);
        });
    }

    static void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }

    Request request(DeadlineProcess maker, @Nullable Duration within) {
        Request request = new Request("r" + requests.size(), maker, within, simulation.now());
        requests.put(request.message, request);
        return request;
    }

    /** Returns the commits with a deadline that have landed, the oldest first. */
    List<Request> withDeadline() {
        return withDeadline;
    }

    private Map<String, List<String>> nodesAt(Commit commit) {
        return ExpectedAdapters.nodesOf(observer.at(commit.id().toString()));
    }

    void branchMoved(String branch, Sender sender) {
        long known = sequences.getOrDefault(branch, 0L);
        List<Commit> commits = new ArrayList<>(observer.branch(branch)
                .refresh()
                .log()
                .takeWhile(commit -> commit.sequence() > known)
                .toList());
        Collections.reverse(commits);
        for (Commit commit : commits) {
            sequences.put(branch, commit.sequence());
            landed(branch, commit, sender.process());
        }
    }

    private void landed(String branch, Commit commit, DeadlineProcess sender) {
        ExpectedAdapters content = Objects.requireNonNull(contents.get(branch));
        Map<String, List<String>> nodes = nodesAt(commit);
        simulation.note(
                branch + " gets " + commit.id() + " '" + commit.message().replace('\n', '|') + "' " + nodes);
        check(
                !(sender.vetoes(branch) && content.isEditedIn(nodes, DeadlineProcess.GUARDED)),
                sender.name() + " commits what its hook vetoes");

        Matcher subject =
                TAKING_BACK.matcher(commit.message().lines().findFirst().orElse(""));
        if (subject.matches()) {
            Request request = withDeadline.stream()
                    .filter(each -> each.id().toString().startsWith(subject.group(2)))
                    .findAny()
                    .orElseThrow(() -> new AssertionError("a commit without a deadline is taken back"));
            ended(request, branch, commit, State.TAKING_BACK);
            check(commit.author().equals(request.maker.name()), request + " is taken back by another author");
            if (subject.group(1) == null) {
                simulation.reached(Situation.TIME_RAN_OUT);
            } else {
                check(request.rollbacks.contains(subject.group(1)), "nobody asked for the rollback of " + request);
            }
            if (Objects.requireNonNull(request.decider).process() != sender) {
                simulation.reached(Situation.TAKING_BACK_FINISHED_BY_ANOTHER);
            }
            content.tookBack(request.id(), commit, nodes);
        } else if (commit.parents().size() > 1) {
            String merged = mergeable.get(commit.parents().get(1));
            Request request = withDeadline.stream()
                    .filter(each -> each.merges != null && each.merges.equals(merged))
                    .findAny()
                    .orElseThrow(() -> new AssertionError("a merge with a deadline has two parents"));
            ended(request, branch, commit, State.CONFIRMING);
            check(!content.changed(commit.id(), nodes), "the merge commit of " + request + " changes the tree");
            simulation.reached(Situation.MERGE_CONFIRMED);
        } else {
            Request request = Objects.requireNonNull(requests.get(commit.message()), "nobody asked for this commit");
            check(request.commit == null, request + " lands twice");
            check(content.changed(commit.id(), nodes), request + " changes nothing");
            request.commit = commit;
            request.landed = simulation.now();
            if (request.within != null) {
                request.status = observer.confirmations().status(commit.id().toString());
                check(request.isWaiting(), request + " lands as " + request.status);
                withDeadline.add(request);
            }
        }
    }

    /** Notes the commit that carries out a decision. */
    private static void ended(Request request, String branch, Commit result, State decision) {
        check(request.result == null, "the decision on " + request + " is carried out twice");
        check(request.status().state() == decision, request + " gets a commit while it is " + request.status());
        check(request.status().branch().equals(branch), request + " gets a commit on another branch");
        request.result = result;
    }

    void recordsMoved(Sender sender) {
        for (Request request : withDeadline) {
            DeadlineStatus before = request.status();
            if (before.hasEnded()) {
                continue;
            }
            DeadlineStatus status = observer.confirmations().status(request.id().toString());
            request.status = status;
            request.shift = request.shift.plus(Duration.between(before.deadline(), status.deadline()));
            check(!status.deadline().isBefore(before.deadline()), "the deadline of " + request + " moves back");
            if (status.problem() != null && status.problem().contains(DeadlineProcess.VETO)) {
                simulation.reached(Situation.VETOED);
            }
            if (status.state() == before.state()) {
                continue;
            }
            simulation.note(request + " is " + status.state() + " through "
                    + sender.process().name() + ": " + status.reason());
            if (before.state() == State.WAITING) {
                request.decider = sender;
                request.decided = simulation.now();
            } else if (before.problem() != null && before.state() == State.TAKING_BACK && request.result == null) {
                request.isConfirmedAfterVeto = true;
                DeadlineExemption.VETOED_ROLLBACK.use();
                simulation.reached(Situation.CONFIRMED_AFTER_A_VETO);
            } else {
                check(status.state() == endOf(before.state()), request + " was " + before.state() + " before");
            }
        }
    }

    static State endOf(State decided) {
        return switch (decided) {
            case CONFIRMING, CONFIRMED -> State.CONFIRMED;
            case TAKING_BACK, TAKEN_BACK -> State.TAKEN_BACK;
            case WAITING -> throw new AssertionError("a decided commit waits");
        };
    }

    /** Checks, when all should have ended, each commit's end against what callers asked and were told. */
    void checkEnds(List<DeadlineProcess> processes) {
        for (Request request : withDeadline) {
            DeadlineStatus status = request.status();
            check(status.hasEnded(), request + " never ends: " + status);
            if (!request.isConfirmedAfterVeto) {
                request.promised.putAll(request.refusals);
            }
            request.promised.forEach((end, call) ->
                    check(end == status.state(), request + " ends as " + status.state() + " although " + call));
            boolean isTakenBack = status.state() == State.TAKEN_BACK;
            check(isTakenBack || request.mayBeConfirmed, "nobody asked to confirm " + request);
            Commit result = request.result;
            check((result != null) == (isTakenBack || request.merges != null), request + " ends as " + status);
            check(
                    status.result() == null
                            ? !isTakenBack
                                    && (result == null
                                            || DeadlineExemption.UNNAMED_MERGE.excuses(request.merges != null))
                            : result != null && result.id().equals(status.result()),
                    request + " names the wrong result: " + status);
            if (request.hasFailed) {
                simulation.reached(Situation.COMMITTED_WITHOUT_AN_ANSWER);
            }
            if (result != null && result.message().startsWith("not confirmed")) {
                checkNotEarly(request);
            }
            boolean isWatched = processes.stream()
                    .anyMatch(each -> each.witnessed(request) && each.wasWellUntil(request.due() + LATE_NANOS_MAX));
            check(
                    request.decided <= request.due() + LATE_NANOS_MAX
                            || DeadlineExemption.NO_WITNESS.excuses(!isWatched),
                    request + " is decided " + Duration.ofNanos(request.decided - request.due()) + " late");
        }
    }

    private void checkNotEarly(Request request) {
        Sender decider = Objects.requireNonNull(request.decider);
        Duration granted = Objects.requireNonNull(request.within).plus(request.extended);
        Duration waited = Duration.ofNanos(request.decided - request.began);
        boolean isWitness = decider.process().witnessed(request);
        boolean isOverByRecord = !decider.clock().isBefore(request.status().deadline());
        check(
                waited.compareTo(granted) >= 0 || DeadlineExemption.WRONG_CLOCK.excuses(isOverByRecord && !isWitness),
                decider.process().name() + " takes " + request + " back after " + waited + " of "
                        + Deadline.text(granted));
        if (isWitness
                && Duration.between(decider.clock(), request.status().deadline())
                                .abs()
                                .toMinutes()
                        > 0) {
            simulation.reached(Situation.KEPT_BY_A_WITNESS_WITH_A_WRONG_CLOCK);
        } else if (waited.compareTo(granted) < 0) {
            simulation.reached(Situation.KEPT_BY_THE_RECORDED_TIME);
        }
    }
}
