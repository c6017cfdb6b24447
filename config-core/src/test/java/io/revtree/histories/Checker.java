package io.revtree.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigRoot;
import io.revtree.TransactionId;
import io.revtree.histories.ObservedValues.Sighting;
import io.revtree.histories.Request.Preview;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a tree and its history with the requests of its writers and their results. Each commit is the result of
 * exactly one request on the commit before it, as the model computes it. Acknowledged requests are in the log, refusals
 * were right and left no trace, and the log respects the order of requests that did not overlap. So the history is
 * strictly serializable, except for unguarded merges.
 */
public final class Checker {

    private final String what;
    private final CommitLogs logs;
    private final Map<CommitId, Request> landed = new HashMap<>();
    private final Collection<Journal> journals;
    private Rules rules;
    private List<RandomHooks> hookings = List.of();
    private BiPredicate<String, String> excused = (branch, fault) -> false;

    /**
     * Creates a checker of one tree.
     *
     * @param what description of the history for failure messages, at least its seed
     * @param atomic whether nodes merge as a whole
     * @param journals the journals of all processes that wrote the tree
     */
    public Checker(String what, boolean atomic, Collection<Journal> journals) {
        this.what = what;
        this.logs = new CommitLogs(what);
        this.rules = new Rules(atomic, false);
        this.journals = journals;
    }

    /** Accepts refusals without a trace if the predicate holds for the branch and the name of the exception. */
    public Checker accepting(BiPredicate<String, String> refusal) {
        excused = refusal;
        return this;
    }

    /** Sets the hooks that each root had from the beginning. */
    Checker hooked(List<RandomHooks> all) {
        rules = new Rules(rules.atomic(), true);
        hookings = all;
        return this;
    }

    /** Checks everything through a root that no writer used. Throws an AssertionError for the first fault. */
    public void check(ConfigRoot root) {
        logs.read(root);
        Map<TransactionId, Request> transactions = new HashMap<>();
        Map<CommitId, List<UnknownRequest>> returned = new HashMap<>();
        List<UnknownRequest> open = new ArrayList<>();
        for (Journal journal : journals) {
            ObservedValues sightings = sightings(journal);
            for (Request request : journal.requests()) {
                Outcome outcome = journal.outcome(request);
                if (request.id() != null) {
                    transactions.put(request.id(), request);
                } else if (outcome != null && outcome.commit() != null) {
                    returned.computeIfAbsent(outcome.commit(), commit -> new ArrayList<>())
                            .add(UnknownRequest.of(request, outcome, sightings));
                } else if (mayHaveLanded(outcome)) {
                    open.add(UnknownRequest.of(request, outcome, sightings));
                }
            }
        }
        open.sort(Comparator.comparingLong(UnknownRequest::last));
        logs.byBranch().forEach((branch, log) -> {
            for (Commit commit : log) {
                if (!landed.containsKey(commit.id()) && !commit.parents().isEmpty()) {
                    landed.put(commit.id(), requestOf(commit, branch, transactions, returned, open));
                }
            }
        });
        assertThat(landed.values()).as("%s: requests that landed", what).doesNotHaveDuplicates();
        Set<Request> there = Set.copyOf(landed.values());
        for (Journal journal : journals) {
            ObservedValues sightings = sightings(journal);
            for (Request request : journal.requests()) {
                checkOutcome(root, request, journal.outcome(request), there, sightings);
            }
            journal.reads()
                    .forEach(read -> assertThat(read.tree())
                            .as("%s: the tree that was read of commit %s", what, read.commit())
                            .isEqualTo(logs.of(read.commit())));
            checkTime(journal, sightings);
            hookings.forEach(hooks -> hooks.check(what, landed, journal, logs));
        }
    }

    /**
     * Checks a store whose readers can see a commit that a failover then loses. The model lacks the states that such readers acted on,
     * so this checks only that all trees are whole, that acknowledged transactions are in the log once, and that refused ones are not.
     */
    public void checkDurability(ConfigRoot root) {
        logs.read(root);
        Map<TransactionId, CommitId> commits = new HashMap<>();
        logs.byBranch()
                .values()
                .forEach(log -> log.forEach(commit -> commits.put(commit.transactionId(), commit.id())));
        for (Journal journal : journals) {
            for (Request request : journal.requests()) {
                Outcome outcome = journal.outcome(request);
                CommitId commit = commits.get(request.id());
                if (commit != null) {
                    landed.put(commit, request);
                    assertThat(mayHaveLanded(outcome))
                            .as("%s: %s landed, but was told %s", what, request, outcome)
                            .isTrue();
                } else if (request.id() != null && outcome != null && outcome.isAnswered()) {
                    assertThat(changesAnyHead(request))
                            .as("%s: %s was acknowledged, and is lost", what, request)
                            .isFalse();
                }
            }
        }
    }

    /** Returns whether a transaction ends by writing its own name, which no other request writes. */
    private static boolean changesAnyHead(Request request) {
        Request.Made last = request.edits().get(request.edits().size() - 1);
        return request.kind() == Request.Kind.COUNT
                || (last.refusal() == null && last.edit().toString().contains(request.name()));
    }

    /** Returns how many requests landed. */
    public int landed() {
        return landed.size();
    }

    private static boolean mayHaveLanded(@Nullable Outcome outcome) {
        return outcome == null || outcome.kind() == Outcome.Kind.DONE || outcome.kind() == Outcome.Kind.UNKNOWN;
    }

    /** Returns the request that made a commit. Its result on the previous commit must equal the commit. */
    private Request requestOf(
            Commit commit,
            String branch,
            Map<TransactionId, Request> transactions,
            Map<CommitId, List<UnknownRequest>> returned,
            List<UnknownRequest> open) {
        CommitId before = commit.parents().get(0);
        Value after = logs.of(commit.id());
        Request request = transactions.get(commit.transactionId());
        if (request == null) {
            // A request without changes returns the head's commit, which may be older than the request.
            request = Stream.concat(returned.getOrDefault(commit.id(), List.of()).stream(), open.stream())
                    .filter(each -> each.holds(commit.sequence()))
                    .map(UnknownRequest::request)
                    .filter(each -> logs.has(each.branch(), commit.id())
                            && message(each).equals(commit.message())
                            && makes(each, before, after))
                    .findFirst()
                    .orElse(null);
        } else {
            assertThat(request.name()).as("%s: the message of %s", what, commit).startsWith(commit.message());
        }
        if (request == null) {
            throw new AssertionError(what + ": no request for " + commit + " on " + branch + " by then");
        }
        Request found = request;
        open.removeIf(each -> each.request().equals(found));
        Effect effect = Effect.of(request, before, logs, rules);
        assertThat(effect.lands())
                .as("%s: %s landed as %s, although its result was %s", what, request, commit, effect)
                .isTrue();
        assertThat(effect.tree())
                .as("%s: the tree after %s, %s", what, request, commit)
                .isEqualTo(after);
        checkParents(request, commit, effect);
        return request;
    }

    /** A merge commit has two parents, and exists only if a fast-forward was impossible or hooks added edits. */
    private void checkParents(Request request, Commit commit, Effect effect) {
        if (request.kind() != Request.Kind.MERGE) {
            assertThat(commit.parents()).as("%s: %s", what, request).hasSize(1);
            return;
        }
        CommitId merged = Objects.requireNonNull(request.revision());
        CommitId before = commit.parents().get(0);
        assertThat(commit.parents()).as("%s: %s", what, request).containsExactly(before, merged);
        assertThat(Effect.ancestors(before, logs))
                .as("%s: additions of %s", what, request)
                .doesNotContain(merged);
        if (!effect.tree().equals(logs.of(merged))) {
            return;
        }
        for (CommitId each = merged;
                !logs.parents(each).isEmpty();
                each = logs.parents(each).get(0)) {
            assertThat(each).as("%s: the fast-forward of %s", what, request).isNotEqualTo(before);
        }
    }

    /** Returns the message of a commit for a request without a transaction. */
    private String message(Request request) {
        return switch (request.kind()) {
            case REVERT -> "revert " + request.revision();
            case MERGE -> "merge " + request.revision() + " into " + request.branch();
            case PICK -> logs.commit(Objects.requireNonNull(request.revision())).message();
            default -> {
                Edit edit = request.edits().get(0).edit();
                yield switch (edit.verb()) {
                    case RESTORE -> "restore " + edit.path() + " from " + edit.revision();
                    case ADD -> "add to " + edit.path();
                    default -> edit.verb().name().toLowerCase(Locale.ROOT) + " " + edit.path();
                };
            }
        };
    }

    private boolean makes(Request request, CommitId before, Value after) {
        Effect effect = Effect.of(request, before, logs, rules);
        return effect.lands() && effect.tree().equals(after);
    }

    private void checkOutcome(
            ConfigRoot root, Request request, @Nullable Outcome outcome, Set<Request> there, ObservedValues sightings) {
        if (!logs.has(request.base())) {
            throw new AssertionError(what + ": " + request + " began with a commit that is in no log");
        }
        if (request.preview() != null) {
            checkPreview(request, request.preview(), sightings);
        }
        boolean has = there.contains(request);
        if (request.id() != null && (outcome == null || outcome.kind() != Outcome.Kind.DONE)) {
            assertThat(root.landed(request.id()))
                    .as("%s: whether %s landed", what, request)
                    .isEqualTo(has);
        }
        if (outcome == null || outcome.kind() == Outcome.Kind.UNKNOWN) {
            return;
        }
        long least = sightings.onBranch(request.branch(), request.requested());
        String answered = what + ": " + request + " was told " + outcome;
        switch (outcome.kind()) {
            case DONE -> {
                CommitId commit = outcome.commit();
                if (has && commit != null) {
                    assertThat(landed.get(commit)).as(answered).isEqualTo(request);
                } else if (!has) {
                    assertThat(request.kind()).as(answered).isNotEqualTo(Request.Kind.COUNT);
                    assertThat(heads(request, least, outcome.seen())
                                    .filter(head -> commit == null || head.id().equals(commit))
                                    .anyMatch(head -> makes(request, head.id(), logs.of(head.id()))))
                            .as("%s, which is only right if it changes nothing", answered)
                            .isTrue();
                }
            }
            case CONFLICT -> {
                assertThat(has).as(answered).isFalse();
                assertThat(effects(request, least, outcome.seen())
                                .map(Effect::conflicts)
                                .filter(places -> places.equals(outcome.detail()) || places.contains(Effect.CROSSWISE)))
                        .as("%s, so some head must give this conflict", answered)
                        .isNotEmpty();
            }
            case REFUSED -> {
                assertThat(has).as(answered).isFalse();
                if (outcome.detail().stream().allMatch(fault -> excused.test(request.branch(), fault))) {
                    return;
                }
                // A request that no newer head explains was refused by a root that had not seen the newest commits.
                long most = Math.max(least, outcome.seen());
                assertThat(effects(request, least, most).map(effect -> String.valueOf(effect.refusal())))
                        .as("%s, so some head must give this refusal", answered)
                        .containsAnyElementsOf(outcome.detail());
            }
            default -> assertThat(has).as(answered).isFalse();
        }
    }

    private void checkPreview(Request request, Preview preview, ObservedValues sightings) {
        long least = sightings.onBranch(request.branch(), request.began());
        assertThat(heads(request, least, preview.seen()).anyMatch(head -> {
                    Effect effect = Effect.of(request, head.id(), logs, rules);
                    return effect.conflicts().equals(preview.conflicts())
                            && Value.changedNodes(logs.of(head.id()), effect.tree())
                                    .equals(preview.changed());
                }))
                .as("%s: the preview of %s, which some head must give", what, request)
                .isTrue();
    }

    /** Returns the commits between two sequences that can have been the head during the request. */
    private Stream<Commit> heads(Request request, long least, long most) {
        long from = Math.max(least, sequence(request.base()));
        return Objects.requireNonNull(logs.byBranch().get(request.branch())).stream()
                .filter(commit -> commit.sequence() >= from && commit.sequence() <= most);
    }

    private Stream<Effect> effects(Request request, long least, long most) {
        return heads(request, least, most).map(head -> Effect.of(request, head.id(), logs, rules));
    }

    private ObservedValues sightings(Journal journal) {
        List<Sighting> all = new ArrayList<>();
        for (Request request : journal.requests()) {
            Outcome outcome = journal.outcome(request);
            if (outcome != null) {
                all.add(new Sighting(request.root(), request.branch(), outcome.ended(), outcome.seen()));
            }
        }
        journal.reads()
                .forEach(read ->
                        all.add(new Sighting(read.root(), read.branch(), read.ended(), sequence(read.commit()))));
        return new ObservedValues(all);
    }

    /** Commits seen before a request began come before it, and a root never forgets commits that it has seen. */
    private void checkTime(Journal journal, ObservedValues sightings) {
        Map<Request, Commit> commits = new HashMap<>();
        landed.forEach((id, request) -> commits.put(request, logs.commit(id)));
        for (Request request : journal.requests()) {
            String branch = request.branch();
            assertThat(sequence(request.base()))
                    .as("%s: commits that the root knew when %s began", what, request)
                    .isGreaterThanOrEqualTo(sightings.throughRoot(request.root(), branch, request.began()));
            Commit commit = commits.get(request);
            if (commit != null) {
                assertThat(commit.sequence())
                        .as("%s: %s, which was requested later", what, request)
                        .isGreaterThan(sightings.onBranch(branch, request.requested()));
                Outcome outcome = journal.outcome(request);
                if (outcome != null && outcome.kind() == Outcome.Kind.DONE) {
                    assertThat(outcome.seen())
                            .as("%s: commits that the root knew after %s", what, request)
                            .isGreaterThanOrEqualTo(commit.sequence());
                }
            }
        }
        for (Journal.Read read : journal.reads()) {
            long least = read.refreshed()
                    ? sightings.onBranch(read.branch(), read.began())
                    : sightings.throughRoot(read.root(), read.branch(), read.began());
            assertThat(sequence(read.commit()))
                    .as("%s: the state that was read at %s", what, read.began())
                    .isGreaterThanOrEqualTo(least);
        }
    }

    private long sequence(CommitId commit) {
        return logs.commit(commit).sequence();
    }

    /**
     * Request whose commit is unknown to its writer. If several requests fit a commit, it goes to the one with the
     * earliest deadline, which leaves a place for every other one.
     *
     * @param first the smallest possible sequence of its commit
     * @param last the largest one
     */
    private record UnknownRequest(Request request, long first, long last) {

        static UnknownRequest of(Request request, @Nullable Outcome outcome, ObservedValues sightings) {
            return new UnknownRequest(
                    request,
                    sightings.onBranch(request.branch(), request.requested()) + 1,
                    outcome != null && outcome.kind() == Outcome.Kind.DONE ? outcome.seen() : Long.MAX_VALUE);
        }

        boolean holds(long sequence) {
            return first <= sequence && sequence <= last;
        }
    }
}
