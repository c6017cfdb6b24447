package io.revtree.simulation;

import static io.revtree.simulation.Installation.MAIN;

import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.service.TreeHead;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A team's folder of files, in two checkouts, and the commands that export, edit and apply it. */
final class TeamFolder {
    /** The plain values that the files had at an export or an apply. */
    private record Sync(Step step, Values values) {}

    /**
     * One copy of the folder.
     *
     * @param files the values in the files, with sealed secrets
     * @param plain the same values as their user means them
     * @param syncs its export, and its applies since
     */
    private record Checkout(CommitId exported, Values files, Values plain, List<Sync> syncs) {}

    private final User team;
    private final Installation product;
    private final ServedHistory history;
    private final CheckedCalls calls;
    private final Map<String, Checkout> checkouts = new TreeMap<>();
    private final List<Sync> applies = new ArrayList<>();

    /** The edits of files that each apply has brought. */
    private final Map<Step, Map<Cell, String>> appliedEdits = new HashMap<>();

    TeamFolder(User team, Installation product, ServedHistory history, CheckedCalls calls) {
        this.team = team;
        this.product = product;
        this.history = history;
        this.calls = calls;
    }

    private String name() {
        return "config-" + team;
    }

    private String container() {
        return team.site() + "/devs";
    }

    private List<String> patterns() {
        return List.of(container() + "/*");
    }

    private String directory(Step step) {
        return (step.chance("second checkout", 25) ? "two/" : "one/") + name();
    }

    private Checkout checkout(Step step) {
        return Optional.ofNullable(checkouts.get(directory(step))).orElseThrow(Step.Inapplicable::new);
    }

    void export(Step step) {
        calls.log(step, team, "revtree export --force --dir " + directory(step));
        checkouts.put(directory(step), exported(step));
    }

    /** Makes both checkouts. */
    void setUp(Step step) {
        Checkout first = exported(step);
        checkouts.putAll(Map.of("one/" + name(), first, "two/" + name(), first));
    }

    private Checkout exported(Step step) {
        CommitId commit = product.root().at(MAIN).commit().id();
        calls.ask(team, service -> service.keepExport(name(), commit.toString(), patterns(), List.of()));
        Values plain = product.plain(MAIN).within(container());
        return new Checkout(commit, product.stored(MAIN).within(container()), plain, List.of(new Sync(step, plain)));
    }

    /** Exports a directory of the same name, only to look at it. */
    void exportElsewhere(Step step) {
        List<String> patterns = step.chance("other patterns", 40) ? List.of("/sites/*") : patterns();
        calls.log(
                step,
                User.ADMIN,
                "revtree export --dir look/" + name() + " --split '" + patterns.get(0) + "'"
                        + CheckedCalls.flags(step.branch(), null));
        calls.ask(User.ADMIN, service -> service.keepExport(name(), step.branch(), patterns, List.of()));
    }

    void copy(Step step) {
        calls.log(step, team, "# both checkouts get the files of " + directory(step));
        Checkout source = checkout(step);
        checkouts.replaceAll((directory, old) -> source);
    }

    void edit(Step step) {
        Checkout old = checkout(step);
        Values plain;
        if (step.chance("new file", 10)) {
            calls.log(step, team, "# write " + directory(step) + step.newDevice());
            plain = old.plain.with(
                    TreeCommands.device(step.newDevice(), step::value).cells());
        } else if (step.chance("deleted file", 10)) {
            calls.log(step, team, "# delete " + directory(step) + step.device(old.plain));
            plain = old.plain.without(step.device(old.plain));
        } else {
            Cell cell = step.cell(old.plain);
            calls.log(step, team, "# edit " + directory(step) + cell + ": " + step.value(cell.field()));
            plain = old.plain.with(cell, step.value(cell.field()));
        }
        TreeHead head = product.as(team).head(MAIN);
        Map<Cell, String> written = old.plain.changesTo(plain);
        written.replaceAll((cell, value) ->
                head.schema().secretFields().contains("Dev." + cell.field()) ? product.seal(team, cell, value) : value);
        checkouts.put(directory(step), new Checkout(old.exported, old.files.with(written), plain, old.syncs));
    }

    void apply(Step step) {
        Checkout checkout = checkout(step);
        boolean isExact = step.chance("exact", 15);
        // As in Git, older files take back the newer ones of the other checkout, unless they were exported since.
        Sync base = newestStanding(Stream.concat(checkout.syncs.stream(), applies.stream()));
        Map<Cell, String> edits = base.values.changesTo(checkout.plain);
        Map<Cell, String> ownEdits =
                newestStanding(checkout.syncs.stream()).values.changesTo(checkout.plain);
        Set<Cell> editedHere = Set.copyOf(ownEdits.keySet());
        ownEdits.keySet().retainAll(edits.keySet());
        Intent intent = isExact
                ? Intent.exactly(product.plain(MAIN).within(container()).changesTo(checkout.plain))
                : new Intent(
                        ownEdits,
                        (cell, value) -> value.equals(checkout.plain.get(cell))
                                && (edits.containsKey(cell)
                                        || editedHere.contains(cell)
                                        || ProductExemption.REAPPLIED_EDIT.excuses(wasTakenBack(cell))));

        String command = "apply " + directory(step) + " --prune --allow-empty" + (isExact ? " --exact" : "");
        calls.write(
                step,
                MAIN,
                command,
                intent,
                (head, options) -> head.apply(
                                folder(checkout, head), new ApplyOptions(true, isExact, true), options, files -> {})
                        .outcome());

        Sync applied = new Sync(step, checkout.plain);
        applies.add(applied);
        appliedEdits.put(step, edits);
        checkouts.put(
                directory(step),
                new Checkout(
                        checkout.exported,
                        checkout.files,
                        checkout.plain,
                        Stream.concat(checkout.syncs.stream(), Stream.of(applied))
                                .toList()));
    }

    private Sync newestStanding(Stream<Sync> syncs) {
        return syncs.filter(sync -> !history.isTakenBack(sync.step))
                .max(Comparator.comparingInt(sync -> sync.step.number()))
                .orElseThrow();
    }

    /** Returns whether an edit of a cell was applied and taken back, so that a later apply may make it again. */
    private boolean wasTakenBack(Cell cell) {
        return appliedEdits.entrySet().stream()
                .anyMatch(apply ->
                        history.isTakenBack(apply.getKey()) && apply.getValue().containsKey(cell));
    }

    private Folder folder(Checkout checkout, TreeHead head) {
        Map<String, Message> files = new TreeMap<>();
        checkout.files
                .devices()
                .forEach(path -> files.put(path, checkout.files.message(path, TreeCommands.deviceType(head))));
        return new Folder(name(), patterns(), checkout.exported, files);
    }
}
