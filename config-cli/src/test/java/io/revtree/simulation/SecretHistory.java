package io.revtree.simulation;

import static io.revtree.simulation.Installation.MAIN;

import io.revtree.ConfigSnapshot;
import io.revtree.RevisionNotFoundException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The resealings of a run: the commits that have given a secret another text for the same plain value. They tell whether a difference is
 * within one of the limits in docs/reference/secrets.md.
 */
final class SecretHistory {
    private record Head(String commit, Values stored, Values plain, boolean hasMarkedPin) {}

    /** One secret that a rekey or a new mark has sealed. */
    private record Upgrade(Cell cell, String commit) {}

    /** One secret to which a commit other than an upgrade has given another text. */
    private record Rewrite(Cell cell, int step) {}

    private final Installation product;
    private final Map<String, Head> heads = new HashMap<>();

    /** The texts that each plain value has had in each cell, on any branch. */
    private final Map<Map.Entry<Cell, String>, Set<String>> texts = new HashMap<>();

    private final List<Upgrade> upgrades = new ArrayList<>();

    /** The secrets of the served branch that have changed only their texts, as by the merge of a rekey. */
    private final List<Rewrite> rewrites = new ArrayList<>();

    /** The new texts for known values, on any branch. The history does not link them to the earlier texts. */
    private final List<Rewrite> unlinked = new ArrayList<>();

    /** The cells of each branch that have had a sealed text since the branch last had their mark. */
    private final Map<String, Set<Cell>> unmarked = new HashMap<>();

    private boolean hasLostMark;

    SecretHistory(Installation product) {
        this.product = product;
    }

    /** Notes the commits since the last call, which are upgrades of the schema or else have been written during a step. */
    void update(int step, boolean isUpgrade) {
        for (String branch : List.of(MAIN, User.A.branch(), User.B.branch())) {
            ConfigSnapshot now = product.root().at(branch);
            String commit = now.commit().id().toString();
            Head old = heads.get(branch);
            if (old == null || !old.commit.equals(commit)) {
                boolean hasMarkedPin = now.schema().secretFields().contains("Dev.pin");
                Head head = new Head(commit, product.stored(commit), product.plain(commit), hasMarkedPin);
                heads.put(branch, head);
                noteTexts(head, step, isUpgrade);
                if (hasMarkedPin) {
                    unmarked.remove(branch);
                } else {
                    head.stored.changesTo(head.plain).keySet().stream()
                            .filter(cell -> cell.field().equals("pin"))
                            .forEach(unmarked.computeIfAbsent(branch, first -> new HashSet<>())::add);
                }
                if (old != null) {
                    hasLostMark |= old.hasMarkedPin && !hasMarkedPin;
                    if (!isUpgrade && branch.equals(MAIN)) {
                        noteRewrites(old, head, step);
                    }
                }
            }
        }
    }

    private void noteTexts(Head head, int step, boolean isUpgrade) {
        head.stored.cells().forEach((cell, text) -> {
            Set<String> known = texts.computeIfAbsent(Map.entry(cell, head.plain.get(cell)), first -> new HashSet<>());
            if (known.add(text) && known.size() > 1) {
                if (isUpgrade) {
                    upgrades.add(new Upgrade(cell, head.commit));
                } else {
                    unlinked.add(new Rewrite(cell, step));
                }
            }
        });
    }

    private void noteRewrites(Head old, Head head, int step) {
        old.stored.changesTo(head.stored).keySet().stream()
                .filter(cell -> old.plain.get(cell).equals(head.plain.get(cell)))
                .map(cell -> new Rewrite(cell, step))
                .forEach(rewrites::add);
    }

    /** Returns the limit by which a user may take a resealing of some cells for an edit; empty if the user must recognize all. */
    Optional<ProductExemption> whyMistaken(User user, Predicate<Cell> cells) {
        if (unmarked.values().stream().flatMap(Set::stream).anyMatch(cells)) {
            return Optional.of(ProductExemption.UNMARKED_TEXT);
        }
        if (user != User.B) {
            return Optional.empty(); // the others commit with the private key
        }
        if (unlinked.stream().map(Rewrite::cell).anyMatch(cells)) {
            return Optional.of(ProductExemption.RESEALING_BY_WRITE);
        }
        List<Upgrade> own =
                upgrades.stream().filter(each -> cells.test(each.cell)).toList();
        if (own.stream().anyMatch(this::isPruned)) {
            return Optional.of(ProductExemption.PRUNED_RESEALING);
        }
        return hasLostMark && own.stream().anyMatch(each -> each.cell.field().equals("pin"))
                ? Optional.of(ProductExemption.REPEATED_MARK)
                : Optional.empty();
    }

    private boolean isPruned(Upgrade upgrade) {
        try {
            ConfigSnapshot _ = product.root().at(upgrade.commit + "~1");
            return false;
        } catch (RevisionNotFoundException e) {
            return true;
        }
    }

    /** Returns whether a step has sealed one of some cells anew without an upgrade, or has merged a resealing into the served branch. */
    boolean isRewrittenIn(int step, Predicate<Cell> cells) {
        return Stream.concat(unlinked.stream(), rewrites.stream())
                .anyMatch(rewrite -> rewrite.step == step && cells.test(rewrite.cell));
    }
}
