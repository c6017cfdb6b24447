package io.revtree.internal.workflow.reconciler.device;

import com.google.protobuf.ByteString;
import io.revtree.FaultKind;
import io.revtree.InvalidPathException;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.TargetListing;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.DeviceClaims;
import io.revtree.internal.workflow.reconciler.stored.DeviceClaims.Claim;
import io.revtree.internal.workflow.reconciler.stored.DeviceClaims.Role;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.records.RecordIds;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The two rules that {@code --identity} adds, which keep a device right when several paths name it in turn. They follow from the
 * {@link DeviceClaims}, which this class keeps up to date. Not thread-safe.
 *
 * <ol>
 *   <li>Suppose {@code /a} and {@code /b} both have the address 10.0.0.1, and that of {@code /b} is corrected. The device may have the state of
 *       {@code /b}, so {@code /a} is called again. In general: when a target stops configuring or holding a device, the others that want it get
 *       their calls again.
 *   <li>Suppose {@code /a} is removed, and {@code /c} is added with the same address. That is a move from {@code /a} to {@code /c}, and the
 *       device is not wiped. In general: a target that leaves a device moves to one that wants it, its <em>successor</em>.
 * </ol>
 */
public final class IdentityRules {

    private final LedgerRecords records;
    private final DeviceClaims claims;
    private final CommitState head;
    private final IdentityField field;
    private final BiFunction<ByteString, String, ByteString> contents;
    private final Consumer<String> repeat;

    /**
     * @param contents returns the state of a target at a commit
     * @param repeat makes a target due, unless it has had no call
     * @throws ReconcilerException if the schema has lost the field, so that a removal could wipe a device in use
     */
    public IdentityRules(
            LedgerRecords records,
            CommitState head,
            BiFunction<ByteString, String, ByteString> contents,
            Consumer<String> repeat) {
        this.records = records;
        this.claims = records.claims();
        this.head = head;
        this.field = new IdentityField(records.settings().identity(), head);
        this.contents = contents;
        this.repeat = repeat;
        try {
            if (!claims.isEmpty()) {
                IdentityField.check(
                        records.settings().identity(),
                        TargetPattern.parse(records.settings().pattern()),
                        head.schema());
            }
        } catch (InvalidPathException e) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    "the schema no longer fits --identity " + records.settings().identity() + " (" + e.getMessage()
                            + "); start the reconciler with another field, or with --identity none");
        }
    }

    /** Applies the rules to all edits so far. */
    public void apply() {
        Supplier<List<String>> all = () -> TargetListing.all(records, "/");
        for (List<String> edited = claims.takeOutdated(all); !edited.isEmpty(); edited = claims.takeOutdated(all)) {
            // The devices that have lost a target, each with those targets; and all devices that the edited targets
            // claim.
            Map<String, Set<String>> released = new LinkedHashMap<>();
            Set<String> concerned = new LinkedHashSet<>();
            head.readingAhead(edited, records).forEach(path -> {
                Set<Claim> present = claimsOf(records.state(path));
                present.stream().map(Claim::device).sorted().forEach(concerned::add);
                claims.put(path, present).stream()
                        .filter(lost -> lost.role() == Role.CONFIGURES || lost.role() == Role.HOLDS)
                        .forEach(lost -> released.computeIfAbsent(lost.device(), first -> new HashSet<>())
                                .add(path));
            });
            released.forEach(this::repeatOthers);
            concerned.stream()
                    .flatMap(device -> claims.targets(Role.LEAVES, device))
                    .forEach(this::moveToSuccessor);
        }
    }

    /** Repeats the other targets of the devices that a late call may have changed, after the ledger had stopped waiting for that call. */
    public void calledLate(String path, List<ByteString> states) {
        states.stream()
                .flatMap(state -> field.of(path, state).stream())
                .distinct()
                .forEach(device -> repeatOthers(device, Set.of(path)));
    }

    /** Repeats the targets that want a device which some targets have changed. If only one has, that one needs no repetition. */
    private void repeatOthers(String device, Set<String> callers) {
        claims.targets(Role.WANTS, device)
                .filter(path -> !callers.equals(Set.of(path)))
                .forEach(repeat);
    }

    /** Computes the claims of a target from its node, its applied and its tried state, and its running call. */
    private Set<Claim> claimsOf(TargetState row) {
        String path = row.path();
        CallResult last = Objects.requireNonNullElse(records.result(path), CallResult.NONE);
        Optional<String> wanted = field.wanted(path);
        Set<String> held = new HashSet<>();
        field.of(path, last.applied().content()).ifPresent(held::add);
        field.of(path, row.device().tried()).ifPresent(held::add);
        Set<String> called = new HashSet<>();
        if (row.call() instanceof CallState.Running open) {
            if (open.commit().isEmpty()) { // a removal goes to the devices that the target has
                called.addAll(held);
            } else if (open.commit().equals(RecordIds.bytes(head.commit().id()))) {
                wanted.ifPresent(called::add);
            } else {
                field.of(path, contents.apply(open.commit(), path)).ifPresent(called::add);
            }
        }
        held.addAll(called);
        boolean leaves = row.isRemoved() || row.move().vacates();
        Set<Claim> all = new HashSet<>();
        wanted.ifPresent(device -> all.add(new Claim(Role.WANTS, device)));
        for (String device : held) {
            all.add(new Claim(Role.HOLDS, device));
            if (called.contains(device) || wanted.equals(Optional.of(device))) {
                all.add(new Claim(Role.CONFIGURES, device));
            }
            if (leaves) {
                all.add(new Claim(Role.LEAVES, device));
            }
        }
        return all;
    }

    /** Turns the removal of a target into a move, if its device has a successor. An earlier destination then no longer waits for it. */
    private void moveToSuccessor(String path) {
        TargetState leaver = records.state(path);
        String successor = successorOf(leaver);
        String earlier = leaver.move().to();
        if (successor == null) {
            return;
        }
        // 1. The leaving target gets its destination. If that is its own path, its move or removal is cancelled.
        if (!successor.equals(earlier)) {
            records.put(leaver.after(new TargetEvent.MovedTo(successor)));
            if (!earlier.isEmpty() && records.state(earlier).move().from().equals(path)) {
                records.put(records.state(earlier).after(new TargetEvent.MovedOn(/* stray= */ null)));
            }
        }
        // 2. The successor must wait for this removal, and then be called, unless it waits for one already, or this one
        //    is refused.
        if (!successor.equals(path)
                && !records.state(path).isStuck()
                && !PendingMoves.hasSource(records, records.state(successor))) {
            repeat.accept(successor);
            TargetState due = records.state(successor);
            due = due.after(new TargetEvent.MovedFrom(path, due.node().added(), leaver.since(), leaver.sinceTime()));
            // If a rollback has caused this move, no brake holds its first call, so none may hold the second.
            records.put(
                    leaver.isUrgent()
                            ? due.after(new TargetEvent.RolledBack(leaver.rollback(), /* removes= */ false))
                            : due);
        }
        // 3. The successor inherits the work that calls for the leaving target may have left on the device.
        if (!successor.equals(earlier) && !successor.equals(path) && leaver.mayHaveUnfinishedWork()) {
            records.put(records.state(successor).after(new TargetEvent.NoteMissed()));
        }
    }

    /** Returns a path that wants the device: the target's own if its node is back, else its destination, else the first one; null for none. */
    private @Nullable String successorOf(TargetState leaver) {
        List<String> left = claims.devices(leaver.path(), Role.LEAVES);
        Stream<String> others = left.stream()
                .flatMap(device -> claims.targets(Role.WANTS, device).limit(2));
        return Stream.concat(Stream.of(leaver.path(), leaver.move().to()), others)
                .filter(path -> !path.isEmpty())
                .filter(path -> !Collections.disjoint(left, claims.devices(path, Role.WANTS)))
                .findFirst()
                .orElse(null);
    }
}
