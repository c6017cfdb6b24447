package io.revtree.simulation;

import io.revtree.service.Outcome;
import io.revtree.status.DeadlineStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The commits that users have made on the served branch, and the checks of their rollbacks and confirmations. */
final class ServedHistory {
    /** One write that has changed the branch. */
    static final class Change {
        final Step step;
        final User author;
        final String commit;
        final Values before;
        final Values after;
        final Map<Cell, String> cells;
        final Set<String> readers;
        final boolean awaitsReconciler;
        boolean isWaiting;
        boolean isTakenBack;
        boolean hasArrived;

        private Change(Step step, User author, Outcome outcome, Values before, Values after, Set<String> readers) {
            this.step = step;
            this.author = author;
            this.commit = Objects.requireNonNull(outcome.commit()).id().toString();
            this.before = before;
            this.after = after;
            this.cells = before.changesTo(after);
            this.readers = readers;
            this.isWaiting = outcome.deadline() != null;
            this.awaitsReconciler =
                    outcome.deadline() != null && outcome.deadline().reconciler() != null;
        }

        private boolean isRemoval() {
            return step.action() != Action.MOVE && !after.devices().containsAll(before.devices());
        }

        @Override
        public String toString() {
            return "$C" + step.number();
        }
    }

    final ProtectedValues protectedValues;

    private final Installation product;
    private final AddressedDevices devices;
    private final List<Change> changes = new ArrayList<>();
    private Values head;

    ServedHistory(Installation product, AddressedDevices devices) {
        this.product = product;
        this.devices = devices;
        this.protectedValues = new ProtectedValues(product.policy.protectsDevice());
        this.head = product.plain(Installation.MAIN);
    }

    void add(Step step, User author, Outcome outcome, Values after) {
        Change change = new Change(step, author, outcome, head, after, devices.readers());
        protectedValues.checkWrite(change, outcome, waiting());
        changes.add(change);
        head = after;
        devices.noteAddresses(after);
    }

    /** Notes that a migration has dropped values. */
    void migrated() {
        head = product.plain(Installation.MAIN);
    }

    /** Returns the commits that a step may name. One that only reseals is not among them, since a run without rekeys lacks it. */
    private List<Change> ofValues() {
        return changes.stream().filter(change -> !change.cells.isEmpty()).toList();
    }

    List<Change> latest() {
        List<Change> all = ofValues();
        return all.subList(Math.max(0, all.size() - 6), all.size());
    }

    List<Change> decidable() {
        return ofValues().stream().filter(change -> change.isWaiting).toList();
    }

    boolean hasChangedNoValue(Step step) {
        return changes.stream().anyMatch(change -> change.step.equals(step) && change.cells.isEmpty());
    }

    List<Change> waiting() {
        return changes.stream().filter(change -> change.isWaiting).toList();
    }

    /** Returns the numbers of the steps whose commits have changed values, and have a property. */
    List<Integer> steps(Predicate<Change> property) {
        return ofValues().stream()
                .filter(property)
                .map(change -> change.step.number())
                .toList();
    }

    boolean isTakenBack(Step step) {
        return changes.stream().anyMatch(change -> change.step.equals(step) && change.isTakenBack);
    }

    /** Returns the newest change of a cell that was not taken back. */
    private Optional<Change> origin(Cell cell) {
        return changes.stream()
                .filter(change -> !change.isTakenBack && change.cells.containsKey(cell))
                .reduce((older, newer) -> newer);
    }

    /** Checks that a write which found a value in place names the waiting edit that has set it. */
    void checkNamed(Cell cell, Outcome outcome) {
        origin(cell)
                .filter(change -> change.isWaiting
                        && change.step.action() == Action.SET
                        && cell.field().equals("vlan"))
                .ifPresent(change -> Promise.TAKEN_BACK_WHOLE.check(
                        outcome.reliesOn().stream()
                                .anyMatch(waiting -> waiting.commit().toString().equals(change.commit)),
                        cell,
                        "stands only by",
                        change,
                        "and the writer is not told"));
    }

    /** Checks all that has happened without a write of a user since the last call, and returns the commits that were rolled back. */
    List<Change> check() {
        Map<Long, Change> byRollback = new TreeMap<>();
        for (Change change : waiting()) {
            DeadlineStatus status = product.root().confirmations().status(change.commit);
            Promise.TAKEN_BACK_WHOLE.check(!status.isOverdue(), change, "is overdue:", status);
            change.isWaiting = !status.hasEnded();
            change.isTakenBack = status.state() == DeadlineStatus.State.TAKEN_BACK;
            change.hasArrived |= ("applied by " + Installation.PUSH).equals(status.reason());
            if (change.isTakenBack) {
                byRollback.put(
                        product.root()
                                .at(String.valueOf(status.result()))
                                .commit()
                                .sequence(),
                        change);
            }
        }
        List<Change> takenBack = List.copyOf(byRollback.values());
        Values before = head;
        head = product.plain(Installation.MAIN);
        if (takenBack.stream().anyMatch(Change::isRemoval)) {
            devices.noteAddresses(head); // somebody may have used the address of a returning node meanwhile
        }
        new Intent(Map.of(), (cell, value) -> !takenBack.isEmpty() && wasTakenBack(cell)).check(before, head);
        takenBack.forEach(this::checkGone);
        protectedValues.checkRollbacks(before, head, takenBack, changes);
        for (Change change : waiting()) {
            // A pipeline confirms its commit on this answer.
            change.hasArrived |= product.as(change.author)
                    .reconcilers()
                    .arrivals(Installation.PUSH, List.of(change.commit))
                    .get(0)
                    .isComplete();
        }
        changes.stream().filter(change -> change.hasArrived).forEach(this::checkReceived);
        return takenBack;
    }

    private boolean wasTakenBack(Cell cell) {
        return changes.stream().anyMatch(change -> change.isTakenBack && change.cells.containsKey(cell));
    }

    /** Checks that a value which was written once is gone, wherever its node has moved, unless a later write asked for it too. */
    private void checkGone(Change takenBack) {
        takenBack.cells.forEach((cell, value) -> {
            boolean isWrittenAgain = changes.stream()
                    .anyMatch(other -> other != takenBack
                            && other.step.action() != Action.MOVE
                            && other.cells.containsValue(value));
            boolean isUnique =
                    takenBack.step.action() == Action.SET && !cell.field().equals("vlan");
            Promise.TAKEN_BACK_WHOLE.check(
                    !isUnique
                            || !head.cells().containsValue(value)
                            || ProductExemption.REWRITTEN_VALUE.excuses(isWrittenAgain),
                    takenBack,
                    "was taken back, but left",
                    value);
        });
    }

    private boolean isOverriddenAfter(Change change, String device, Cell cell) {
        return Cell.INHERITED_FIELDS.contains(cell.field())
                && changes.stream()
                        .anyMatch(later -> later.step.number() > change.step.number()
                                && !later.isTakenBack
                                && later.after
                                        .inheritedBy(device)
                                        .anyMatch(other ->
                                                other.field().equals(cell.field()) && later.cells.containsKey(other)));
    }

    private void checkReceived(Change change) {
        for (String path : change.after.devices()) {
            String address = change.after.get(path, "ip");
            boolean isSameNode = origin(new Cell(path, "ip"))
                    .filter(added -> added.step.number() > change.step.number())
                    .isEmpty();
            for (Cell cell : AddressedDevices.cellsOf(change.after, path)) {
                Promise.CONFIRMED_IS_TRUE.check(
                        !change.cells.containsKey(cell)
                                || devices.hasReceived(address, cell.field(), change.after.get(cell))
                                || ProductExemption.REPLACED_NODE.excuses(
                                        !isSameNode || !head.devices().contains(path))
                                || ProductExemption.SUPERSEDED_VALUE.excuses(
                                        origin(cell).orElse(null) != change || isOverriddenAfter(change, path, cell))
                                || ProductExemption.UNREAD_LAYER.excuses(
                                        !cell.isWithin(path) && !change.readers.contains(path)),
                        change,
                        "counts as applied, but",
                        address,
                        "never got",
                        cell,
                        change.after.get(cell));
            }
        }
    }
}
