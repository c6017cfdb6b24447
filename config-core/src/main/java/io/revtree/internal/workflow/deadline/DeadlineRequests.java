package io.revtree.internal.workflow.deadline;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigException;
import io.revtree.DeadlineException;
import io.revtree.FaultKind;
import io.revtree.deadline.DeadlineProtos.Entry;
import io.revtree.deadline.DeadlineProtos.Entry.State;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.RefName;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.history.log.VisibleCommits;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.status.Confirmations;
import io.revtree.status.Deadline;
import io.revtree.status.DeadlineStatus;
import io.revtree.store.StoreException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The requests of one caller about commits with deadlines. Thread-safe. */
final class DeadlineRequests implements Confirmations {
    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.deadline.Requests");
    private static final Pattern ID = Pattern.compile("[0-9a-fA-F]{" + RefName.ID_DIGITS_MIN + ",64}");
    private static final int LISTED_MAX = 10;
    private static final int ROLLED_BACK_MAX = 5;

    private final Repository repository;
    private final DeadlineRecords records;
    private final Countdowns countdowns;
    private final Settler settler;
    private final Keeper keeper;
    private final String caller;
    private final VisibleCommits visible;

    DeadlineRequests(
            Repository repository,
            DeadlineRecords records,
            Countdowns countdowns,
            Settler settler,
            Keeper keeper,
            String caller,
            VisibleCommits visible) {
        this.visible = visible;
        this.repository = repository;
        this.records = records;
        this.countdowns = countdowns;
        this.settler = settler;
        this.keeper = keeper;
        this.caller = caller;
    }

    @Override
    public List<DeadlineStatus> unconfirmed() {
        repository.checkOpen();
        return !records.holdsAny()
                ? List.of()
                : visible(round().waiting()).stream()
                        .map(this::status)
                        .sorted(Comparator.comparing(DeadlineStatus::deadline))
                        .toList();
    }

    @Override
    public List<DeadlineStatus> takenBack() {
        repository.checkOpen();
        long oldest = repository.now() - TimeUnit.DAYS.toMicros(1);
        return records.read().stream()
                .filter(entry -> entry.getState() == State.TAKEN_BACK && entry.getTime() + entry.getWithin() >= oldest)
                .sorted(Comparator.comparingLong(Entry::getEnded).reversed())
                .filter(entry -> !visible(List.of(entry)).isEmpty())
                .limit(ROLLED_BACK_MAX)
                .map(this::status)
                .toList();
    }

    @Override
    public DeadlineStatus status(@Nullable CharSequence revision) {
        return status(find(round(), revision));
    }

    @Override
    public DeadlineStatus confirm(@Nullable CharSequence revision) {
        Entry entry = find(revision);
        Entry decided = present(entry, settler.confirm(entry, "confirmed by " + caller));
        if (decided.getState() == State.TAKING_BACK || decided.getState() == State.TAKEN_BACK) {
            throw lost(decided, "confirmed", "");
        }
        try {
            return finish(decided);
        } catch (ConfigException | StoreException e) {
            // The commit stays, whoever adds its merge commit.
            return status(decided.toBuilder()
                    .setProblem(String.valueOf(e.getMessage()))
                    .build());
        }
    }

    @Override
    public DeadlineStatus extend(@Nullable CharSequence revision, Duration more) {
        if (more.isNegative() || more.isZero()) {
            throw new IllegalArgumentException(
                    "a deadline can only be extended by a positive time, not by " + Deadline.text(more));
        }
        Entry entry = find(revision);
        if (entry.getState() != State.WAITING) {
            throw lost(entry, "extended", "");
        }
        long longest = TimeUnit.MICROSECONDS.convert(Deadline.LONGEST);
        long from = Math.max(entry.getWithin(), countdowns.ageMicros(entry));
        if (from >= longest) {
            throw new DeadlineException(
                    FaultKind.CONFLICT,
                    "commit " + id(entry) + " can wait for at most " + Deadline.text(Deadline.LONGEST)
                            + "; confirm it or roll it back");
        }
        Entry extended = present(
                entry, settler.extend(entry, from + Math.min(longest - from, TimeUnit.MICROSECONDS.convert(more))));
        if (extended.getState() != State.WAITING) {
            throw lost(extended, "extended", "");
        }
        return status(extended);
    }

    @Override
    public DeadlineStatus rollback(@Nullable CharSequence revision) {
        Entry entry = find(revision);
        settler.refuseInFunction(entry);
        Entry decided = present(entry, settler.rollBack(entry, "rolled back by " + caller));
        if (decided.getState() == State.TAKING_BACK) {
            try {
                decided = present(entry, settler.carryOut(decided));
            } catch (RuntimeException e) {
                keeper.adopt(entry.getTransaction());
                throw e;
            }
        }
        if (decided.getState() != State.TAKEN_BACK) {
            throw lost(decided, "rolled back", "; revert it instead");
        }
        return finish(decided);
    }

    @Override
    public List<DeadlineStatus> settle() {
        List<RuntimeException> faults = new ArrayList<>();
        List<Entry> ended = keeper.settle(round(), entry -> true, faults);
        ended.forEach(settler::followResult);
        records.releaseTags();
        for (RuntimeException fault : faults) {
            if (Settler.isPassing(fault)) { // the others are in their records
                throw fault;
            }
        }
        return ended.stream().map(this::status).toList();
    }

    @Override
    public @Nullable String keeper() {
        repository.checkOpen();
        return keeper.holder();
    }

    private DeadlineStatus finish(Entry decided) {
        Entry ended = present(decided, settler.carryOut(decided));
        settler.followResult(ended);
        try {
            records.releaseTags();
        } catch (ConfigException | StoreException e) {
            LOG.debug("A keeper of deadlines will release the history of commit {}", id(ended), e);
        }
        return status(ended);
    }

    private Round round() {
        repository.checkOpen();
        Round round = Round.read(repository, records);
        countdowns.forgetOthers(round);
        return round;
    }

    /** Returns a record to decide on. */
    private Entry find(@Nullable CharSequence revision) {
        Round round = round();
        Entry entry = find(round, revision);
        if (round.unreadable().contains(entry)) {
            throw new DeadlineException(
                    FaultKind.DAMAGED,
                    "commit " + id(entry) + " cannot be decided: "
                            + status(entry).problem());
        }
        return entry;
    }

    private Entry find(Round round, @Nullable CharSequence named) {
        String revision = Objects.toString(named, null);
        List<Entry> landed = visible(round.waiting());
        if (revision == null) {
            List<Entry> mine = landed.stream()
                    .filter(entry -> entry.getAuthor().equals(caller))
                    .toList();
            if (mine.size() == 1) {
                return mine.get(0);
            }
            throw mine.isEmpty()
                    ? new DeadlineException(
                            FaultKind.NOT_FOUND,
                            "no commit of " + caller + " waits for a confirmation" + others(landed))
                    : new DeadlineException(
                            FaultKind.INVALID,
                            mine.size() + " commits of " + caller + " wait for a confirmation" + others(mine));
        }

        // The commit of a record that has ended may be pruned, so its id is not looked up.
        List<Entry> known = Stream.concat(
                        landed.stream(), visible(round.all()).stream().filter(DeadlineRecords::hasEnded))
                .toList();
        List<Entry> found =
                ID.matcher(revision).matches() ? withId(known, revision.toLowerCase(Locale.ROOT)) : List.of();
        if (found.size() == 1) {
            return found.get(0);
        }
        String id = repository.find(revision).id().toString();
        return withId(known, id).stream()
                .findFirst()
                .orElseThrow(() -> new DeadlineException(
                        FaultKind.NOT_FOUND, "commit " + id + " does not wait for a confirmation" + others(landed)));
    }

    /** Returns the records whose commits are the caller's own, or have changed something that it sees. */
    private List<Entry> visible(List<Entry> entries) {
        return visible.visible() == NodeSet.ALL
                ? entries
                : entries.stream()
                        .filter(entry -> entry.getAuthor().equals(caller) || shown(entry) != null)
                        .toList();
    }

    /** Returns the commit of a record as the caller sees it; null if it is gone or damaged, or if its whole change is hidden. */
    private @Nullable Commit shown(Entry entry) {
        try {
            CommitObject commit = repository.commits().find(RecordIds.id(entry.getCommit()));
            Commit shown = commit == null ? null : visible.of(repository, commit);
            return shown == null || shown.equals(shown.withPlaceOnly()) ? null : shown;
        } catch (CorruptObjectException e) {
            return null;
        }
    }

    private String subject(Entry entry) {
        if (visible.visible() == NodeSet.ALL || entry.getAuthor().equals(caller)) {
            return entry.getSubject();
        }
        Commit shown = shown(entry);
        return shown == null || shown.message().isEmpty() ? "" : entry.getSubject();
    }

    private static List<Entry> withId(List<Entry> entries, String digits) {
        return entries.stream()
                .filter(entry -> id(entry).toString().startsWith(digits))
                .toList();
    }

    private String others(List<Entry> waiting) {
        return waiting.isEmpty()
                ? ""
                : waiting.stream()
                        .limit(LISTED_MAX)
                        .map(entry -> CommitObject.shortId(id(entry).blob()) + " (" + entry.getAuthor() + ": "
                                + DeadlineRecords.line(subject(entry), 50) + ")")
                        .collect(Collectors.joining(
                                ", ", "; name one of ", waiting.size() > LISTED_MAX ? " and others" : ""));
    }

    private static Entry present(Entry before, @Nullable Entry after) {
        if (after == null) {
            throw new DeadlineException(
                    FaultKind.NOT_FOUND, "commit " + id(before) + " does not wait for a confirmation any more");
        }
        return after;
    }

    /**
     * Returns the exception that tells the loser of a race what has happened.
     *
     * @param remedyIfItStays the end of the message if the commit was confirmed
     */
    private DeadlineException lost(Entry entry, String wanted, String remedyIfItStays) {
        String happened = switch (entry.getState()) {
            case TAKEN_BACK ->
                "it was rolled back by commit " + RecordIds.id(entry.getResult()) + " (" + reason(entry)
                        + "); make the change again";
            case TAKING_BACK -> "it is being rolled back (" + reason(entry) + ")";
            default -> "it stays (" + reason(entry) + ")" + remedyIfItStays;
        };
        return new DeadlineException(
                FaultKind.CONFLICT, "commit " + id(entry) + " cannot be " + wanted + ": " + happened);
    }

    private DeadlineStatus status(Entry entry) {
        if (entry.getState() == State.UNRECOGNIZED) {
            throw new DeadlineException(
                    FaultKind.CONFLICT, "a newer release has decided on commit " + id(entry) + "; use that release");
        }
        return new DeadlineStatus(
                id(entry),
                entry.getBranch(),
                entry.getAuthor(),
                subject(entry),
                DeadlineStatus.State.valueOf(entry.getState().name()),
                CommitObject.instant(entry.getTime() + entry.getWithin()),
                Duration.of(entry.getState() == State.WAITING ? countdowns.leftMicros(entry) : 0, ChronoUnit.MICROS),
                orNull(entry.getReconciler()),
                orNull(reason(entry)),
                entry.getResult().isEmpty() ? null : new CommitId(RecordIds.id(entry.getResult())),
                problem(entry));
    }

    private @Nullable String problem(Entry entry) {
        boolean isOverdue = entry.getState() == State.TAKING_BACK
                || (entry.getState() == State.WAITING && countdowns.leftMicros(entry) == 0);
        // A full store cannot record why a rollback fails.
        String problem =
                isOverdue && entry.getProblem().isEmpty() ? repository.writeProblem() : orNull(entry.getProblem());
        return problem == null || visible.visible() == NodeSet.ALL
                ? problem
                : "the decision cannot be carried out; an admin can see why";
    }

    private String reason(Entry entry) {
        if (visible.visible() != NodeSet.ALL) {
            return entry.getReason(); // the target and its error can be hidden
        }
        return entry.getReason()
                + (entry.getFailedTarget().isEmpty() ? "" : " at " + entry.getFailedTarget())
                + (entry.getError().isEmpty() ? "" : ": " + entry.getError());
    }

    private static CommitId id(Entry entry) {
        return new CommitId(RecordIds.id(entry.getCommit()));
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
