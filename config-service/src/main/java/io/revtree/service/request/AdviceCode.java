package io.revtree.service.request;

import io.revtree.internal.proto.json.Misspelling;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kinds of {@link Advice}. Pipelines name them, so a released one keeps its name and its meaning. */
public enum AdviceCode {
    UNDOES_COMMIT("The input returns values to their state before a recent commit, so it may be outdated."),
    REPEATS_ROLLBACK("The input brings back a change that was rolled back, without a correction."),
    REMOVES_NODES("Nodes are removed because the input lacks them."),
    EMPTIES_NODE("The input has nothing but the key for a node that has values."),
    KEEPS_DRIFT("The tree still differs from the folder afterwards."),
    KEEPS_NODES("An imported container keeps nodes for which the directory has no file."),
    ALTERS_VALUE("A value is stored with another name, type or spelling than its file has."),
    IGNORES_INPUT("A file, a row or a cell of the input is skipped."),
    MISREADS_TABLE("The encoding of a table is guessed, or a row has too many cells."),
    NULL_AS_TEXT("A text field gets the word \"null\" instead of being cleared."),
    UNMARKED_SECRET("A likely secret, or a field that is annotated as sensitive, is stored in plain text."),
    REMOVES_SECRET("An edit leaves a secret empty."),
    EMPTY_LIST("An empty list or map does not override the inherited one."),
    HIDES_INHERITED("An own value hides more of an inherited one than it replaces, or is an imported copy of it."),
    IGNORES_INHERITED("A condition of a bulk edit does not match inherited values."),
    BRANCH_IN_REVIEW("Somebody else has proposed the branch, and the commit voids its approvals."),
    RELIES_ON_UNCONFIRMED("A commit that can still be rolled back has set some of the values already."),
    MERGES_UNCONFIRMED("A merge brings a commit that waits for its confirmation on another branch."),
    RENAMES_TARGET("A reconciler sees a rename as a removal and an addition."),
    ROLLOUT_HALTED("A halt of a reconciler can hold the change."),
    FAILING_TARGETS("The confirmation by a reconciler waits for targets that are absent or failing."),
    IDLE_RECONCILER("The reconciler that is to confirm the commit is paused or stopped, or has no target for it."),
    WEAKENS_SCHEMA("A change of the schema may weaken a rule or a secret, or ends an inheritance."),
    PLAIN_HISTORY("History and backups keep the plain values of a field that becomes a secret."),
    LOCKS_OUT_PROGRAMS(
            "Programs with the previous schema, or without a library that the new one needs, cannot use it."),
    OUTDATES_COPIES("Exported folders or other branches do not fit the new schema."),
    NO_EFFECT("The schema declares rules or merge keys that are switched off."),
    MIGRATION_STEP("A step of a migration is skipped, is repeated, cannot be reversed, or publishes its values.");

    /** The codes that only the reader of a file can find, since the edits no longer show them. */
    public static final Set<AdviceCode> OF_READERS =
            Set.of(KEEPS_NODES, ALTERS_VALUE, IGNORES_INPUT, MISREADS_TABLE, NULL_AS_TEXT);

    private final String meaning;

    AdviceCode(String meaning) {
        this.meaning = meaning;
    }

    /**
     * Returns the codes in some texts, each of which can list several with commas.
     *
     * @throws RequestException if one is unknown, since a mistyped code would stop nothing
     */
    public static Set<AdviceCode> parse(List<String> lists) {
        return lists.isEmpty()
                ? Set.of()
                : lists.stream()
                        .flatMap(list -> Stream.of(list.split("[,\\s]+", -1)))
                        .filter(name -> !name.isEmpty())
                        .map(AdviceCode::named)
                        .collect(Collectors.toUnmodifiableSet());
    }

    private static AdviceCode named(String name) {
        return Stream.of(values())
                .filter(code -> code.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> RequestException.malformed("'" + name + "' is not a code of advice; "
                        + Objects.requireNonNullElseGet(
                                suggestion(name),
                                () -> "the codes are " + String.join(", ", names(List.of(values()))))));
    }

    private static @Nullable String suggestion(String name) {
        String near = Misspelling.nearest(name, names(List.of(values())));
        return near == null ? null : "did you mean " + near + "?";
    }

    /** Returns the names of some codes, sorted. */
    public static List<String> names(Collection<AdviceCode> codes) {
        return codes.stream().map(AdviceCode::toString).sorted().toList();
    }

    /** Returns one sentence for the reference. */
    public String meaning() {
        return meaning;
    }

    /** Returns advice with this code. */
    public Advice at(String place, String text) {
        return new Advice(toString(), place, text, null);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
