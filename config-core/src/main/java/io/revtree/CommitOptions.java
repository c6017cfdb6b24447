package io.revtree;

import io.revtree.internal.bridge.CommitGuard;
import io.revtree.internal.check.gate.Candidate;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.check.gate.CommitInfo.Leniency;
import io.revtree.internal.check.hooks.Guard;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.check.secrets.Sealing;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.status.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Options of commits: their author, their message, the change that they must make, and how strictly they are judged.
 * {@link ConfigBranch#with} returns a branch whose commits have them. Immutable.
 */
public final class CommitOptions {

    private static final CommitOptions STANDARD = new CommitOptions(new Values());

    /** Never changed. The final field publishes the values safely to other threads. */
    private final Values values;

    private static final class Values {
        private @Nullable String author;
        private @Nullable String message;
        private boolean strict;
        private boolean serializable;
        private @Nullable ChangeId expected;
        private Leniency leniency = Leniency.NONE;
        private @Nullable Deadline deadline;
        private @Nullable Guard guard;
        private @Nullable Consumer<Candidate> previewed;

        /** The keyring is used for the nodes that are in all of these sets. */
        private List<NodeSet> keyLimits = List.of();
    }

    private CommitOptions(Values values) {
        this.values = values;
    }

    private CommitOptions with(Consumer<Values> change) {
        Values copy = new Values();
        copy.author = values.author;
        copy.message = values.message;
        copy.strict = values.strict;
        copy.serializable = values.serializable;
        copy.expected = values.expected;
        copy.leniency = values.leniency;
        copy.deadline = values.deadline;
        copy.guard = values.guard;
        copy.previewed = values.previewed;
        copy.keyLimits = values.keyLimits;
        change.accept(copy);
        return new CommitOptions(copy);
    }

    /**
     * Returns options that set nothing.
     *
     * @return the options
     */
    public static CommitOptions standard() {
        return STANDARD;
    }

    /**
     * Returns these options with an author.
     *
     * @param name who makes the commits, at most 1 KiB of UTF-8
     * @return the changed options
     * @throws ConfigException if the name is too long
     */
    public CommitOptions author(String name) {
        return with(copy -> copy.author = CommitInfo.checkAuthor(name));
    }

    /**
     * Returns these options with a message.
     *
     * @param text why the commits are made, at most 64 KiB of UTF-8
     * @return the changed options
     * @throws ConfigException if the text is too long
     */
    public CommitOptions message(String text) {
        return with(copy -> copy.message = CommitInfo.checkMessage(text));
    }

    /**
     * Returns these options with all edits {@link ConfigEditor#strict strict}, also those of transactions. Merges,
     * reverts, restores and the edits of hooks can still change READ_ONLY fields.
     *
     * @return the changed options
     */
    public CommitOptions strict() {
        return with(copy -> copy.strict = true);
    }

    /**
     * Returns these options with all transactions serializable: the tree ends as if each had run alone at the moment of its commit. The
     * functions of {@link ConfigBranch#transact} are so by default. This option adds those of a root with
     * {@link ConfigRoot.Builder#serializable serializable(false)}, and the transactions of {@link ConfigBranch#begin() begin}, which then also
     * conflict on values that they overwrite without reading them.
     *
     * @return the changed options
     */
    public CommitOptions serializable() {
        return with(copy -> copy.serializable = true);
    }

    /**
     * Returns these options with the only change that may land. A commit that would make another one, or none any more,
     * throws {@link UnexpectedChangeException}. Commits of others to other nodes do not stop it.
     *
     * @param change the {@link ConfigPreview#changeId} of a preview
     * @return the changed options
     */
    public CommitOptions expect(ChangeId change) {
        return with(copy -> copy.expected = Objects.requireNonNull(change, ChangeId.ABSENT));
    }

    /**
     * Returns these options with the tree's rules refusing nothing, for an emergency. The first line of each message
     * then ends in {@code (rules ignored)}. A program's own {@link CommitCheck checks} still hold.
     *
     * @return the changed options
     */
    public CommitOptions ignoreRules() {
        return with(copy -> copy.leniency = Leniency.IGNORE_RULES);
    }

    /**
     * Returns these options with new rules accepting the data that the branch already has. Without this, a commit that
     * changes rules is refused if that data violates them: an {@link ConfigBranch#upgradeSchema upgrade of the schema},
     * a merge, or the first commit of a program with new fields. A commit that changes the key of the secrets keeps those
     * that it cannot reveal, sealed with the old key.
     *
     * @return the changed options
     */
    public CommitOptions keepViolations() {
        return with(copy -> copy.leniency = atLeast(Leniency.KEEP_VIOLATIONS));
    }

    /**
     * Returns these options for a writer who may not reveal secrets, as a server has them. The commit then does not use
     * the root's {@link Keyring}: an equal plain value is sealed anew, so that the writer cannot test guesses, and secrets
     * cannot be moved. Other options cannot undo this.
     *
     * @return the changed options
     */
    public CommitOptions withoutKeyring() {
        return keyringWithin(Region.NONE);
    }

    /**
     * Returns these options for a writer who may reveal only some secrets. For all others, the commit is {@linkplain #withoutKeyring
     * without the keyring}. Other options can only narrow the region.
     *
     * @param revealable the nodes whose secrets the commit may compare, move away, and seal anew
     * @return the changed options
     */
    public CommitOptions keyringWithin(Region revealable) {
        return revealable == Region.ALL ? this : with(copy -> copy.keyLimits = keyLimitsAnd(List.of(revealable.set())));
    }

    private List<NodeSet> keyLimitsAnd(List<NodeSet> more) {
        return Stream.concat(values.keyLimits.stream(), more.stream()).toList();
    }

    /**
     * Returns these options with each commit rolled back unless it is {@link ConfigRoot#confirmations confirmed} in time. The root keeps
     * the deadline while it is open; see docs/guides/confirming.md. Such a commit throws {@link DeadlineException} if it would replace the
     * schema, and {@link ConfigException} if the tree has format version 1.
     *
     * @param time from a second to a day
     * @return the new options
     * @throws IllegalArgumentException if the time is shorter or longer
     */
    public CommitOptions confirmWithin(Duration time) {
        return deadline(new Deadline(time, null));
    }

    /**
     * Returns these options as {@link #confirmWithin} does, for a deadline that can name a reconciler. The commit is then confirmed once
     * all targets that it made due have applied it, and rolled back at once when one of them fails permanently.
     *
     * @param within the deadline
     * @return the new options
     */
    public CommitOptions deadline(Deadline within) {
        return with(copy -> copy.deadline = Objects.requireNonNull(within, "the deadline is null"));
    }

    /** See {@link io.revtree.internal.bridge.Bridge#guardedBy}. */
    CommitOptions guardedBy(CommitGuard rights) {
        Guard.Judge judge = (change, secrets, schemaStep, skipped, rollbacks) ->
                rights.judge(new GuardedChange(change, secrets, schemaStep, skipped, rollbacks));
        return with(copy ->
                copy.guard = new Guard(rights.visible().set(), judge, rights.note(), rights::upstream, Set.of()));
    }

    CommitOptions onPreview(Consumer<Candidate> observer) {
        return with(copy -> copy.previewed = observer);
    }

    @Nullable
    Consumer<Candidate> previewed() {
        return values.previewed;
    }

    /** Returns the guard for a new commit; null for none. */
    @Nullable
    Guard newGuard() {
        return values.guard == null ? null : values.guard.anew();
    }

    @Nullable
    Deadline deadline() {
        return values.deadline;
    }

    /** Returns whether an edit cannot join the commit that a before hook was called for, since that would ignore an option. */
    boolean needsOwnCommit() {
        return values.expected != null || values.deadline != null || values.guard != null;
    }

    /** Returns the option that a write would lose by joining a transaction with others; null if it can join. */
    @Nullable
    String lostIn(CommitOptions outer) {
        Values other = outer.values;
        if (values.deadline != null && !values.deadline.equals(other.deadline)) {
            return "a deadline";
        }
        if (values.expected != null && !values.expected.equals(other.expected)) {
            return "an expected change";
        }
        if (values.leniency.compareTo(other.leniency) > 0) {
            return "relaxed rules";
        }
        boolean hasSameRights = (values.guard == null || values.guard.equals(other.guard))
                && other.keyLimits.containsAll(values.keyLimits);
        return hasSameRights ? null : "other rights";
    }

    /** Returns the keys that a commit may use. */
    CommitKeys keys(TreeSettings root) {
        return new CommitKeys(root.keyring(), values.keyLimits);
    }

    private Leniency atLeast(Leniency other) {
        return values.leniency.compareTo(other) < 0 ? other : values.leniency;
    }

    Leniency leniency() {
        return values.leniency;
    }

    @Nullable
    ChangeId expected() {
        return values.expected;
    }

    /** Returns the description of a new commit, with defaults for the author and the message. */
    CommitInfo info(TreeSettings root, String defaultMessage) {
        return new CommitInfo(
                TransactionId.random(),
                authorOr(root.author()),
                CommitInfo.noted(
                        values.leniency.noteIn(
                                values.message == null ? CommitInfo.checkMessage(defaultMessage) : values.message),
                        values.guard == null ? "" : values.guard.note()),
                values.expected,
                values.leniency,
                Sealing.with(keys(root)),
                values.deadline,
                values.guard,
                values.previewed);
    }

    boolean isStrict() {
        return values.strict;
    }

    boolean isSerializable() {
        return values.serializable;
    }

    String authorOr(String other) {
        return values.author == null ? other : values.author;
    }

    @Nullable
    String message() {
        return values.message;
    }

    /** Returns these options, with those of others where these set nothing. */
    CommitOptions or(CommitOptions others) {
        return with(copy -> {
            Values other = others.values;
            copy.author = values.author == null ? other.author : values.author;
            copy.message = values.message == null ? other.message : values.message;
            copy.strict |= other.strict;
            copy.serializable |= other.serializable;
            copy.expected = values.expected == null ? other.expected : values.expected;
            copy.leniency = atLeast(other.leniency);
            copy.keyLimits = keyLimitsAnd(other.keyLimits);
            copy.deadline = values.deadline == null ? other.deadline : values.deadline;
            copy.guard = other.guard == null ? values.guard : other.guard;
            copy.previewed = values.previewed == null ? other.previewed : values.previewed;
        });
    }

    /** Returns what is set, for logs. */
    @Override
    public String toString() {
        return "author " + (values.author == null ? "unset" : "'" + values.author + "'") + ", message "
                + (values.message == null ? "unset" : "'" + values.message + "'")
                + (values.expected == null ? "" : ", expecting " + values.expected)
                + (values.deadline == null
                        ? ""
                        : ", to be confirmed within " + Deadline.text(values.deadline.within()));
    }
}
