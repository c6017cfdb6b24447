package io.revtree.internal.workflow.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.CommitOptions;
import io.revtree.CommitOutcome;
import io.revtree.MergeChoice;
import io.revtree.MergeConflictException;
import io.revtree.Rounds;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.PreparedApply;
import io.revtree.sample.Gateways.Listener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random edits of files, hotfixes, exports, applies, rollbacks and prunes, against a model of three maps. */
class RandomFoldersTest extends Applying {

    private static final List<String> NAMES = List.of("a", "b", "c", "d");

    /** The two values of a listener; 0 stands for an unset one. */
    private record Values(int port, int label) {
        Listener listener(String name) {
            Listener.Builder node = Applying.listener(name, port).toBuilder();
            return (label == 0 ? node : node.putLabels("l", "" + label)).build();
        }
    }

    private Map<String, Values> tree = new HashMap<>(Map.of("a", new Values(1, 0), "b", new Values(1, 0)));
    private Map<String, Values> inFiles = new HashMap<>(tree);
    private Map<String, Values> base = new HashMap<>(tree);
    private boolean hasConflict;
    private MergeChoice side = MergeChoice.LEAVE;

    static LongStream seeds() {
        long first = Long.getLong("revtree.seed", 1);
        return LongStream.range(first, first + Rounds.of(24));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theTreeFollowsTheModel(long seed) {
        Random random = new Random(seed);
        keepExport();
        for (int step = 0; step < 80; step++) {
            String name = NAMES.get(random.nextInt(NAMES.size()));
            String path = "/listeners/" + name;
            int action = random.nextInt(20);
            if (action < 7) {
                Values now = change(inFiles, name, random);
                files.compute(path, (same, old) -> now == null ? null : now.listener(name));
            } else if (action < 11) {
                Values now = change(tree, name, random);
                if (now == null) {
                    other.remove(path);
                } else {
                    other.put(path, now.listener(name));
                }
            } else if (action < 18) {
                applyAtRandom(random);
            } else if (action < 19) {
                pruneAll();
            } else {
                other.add("/spares", listener("x", step)); // a new commit, so that the export is told from the last one
                export(LISTENERS);
                keepExport();
                inFiles = new HashMap<>(tree);
                base = new HashMap<>(tree);
            }
            assertThat(other.refresh().list("/listeners"))
                    .as("seed %d, step %d", seed, step)
                    .isEqualTo(NAMES.stream()
                            .filter(tree::containsKey)
                            .map(each -> Objects.requireNonNull(tree.get(each)).listener(each))
                            .toList());
        }
    }

    private void keepExport() {
        root.folders().keepExport("config", Objects.requireNonNull(exported), List.of("/"));
    }

    private static @Nullable Values change(Map<String, Values> state, String name, Random random) {
        return state.compute(name, (same, old) -> {
            int value = random.nextInt(3);
            if (old == null) {
                return new Values(value, 0);
            }
            int kind = random.nextInt(5);
            return kind == 0 ? null : kind < 3 ? new Values(value, old.label) : new Values(old.port, value);
        });
    }

    private void applyAtRandom(Random random) {
        ApplyOptions options = new ApplyOptions(random.nextInt(3) == 0, random.nextInt(6) == 0, random.nextBoolean());
        side = List.of(MergeChoice.values()).get(random.nextInt(3));
        hasConflict = false;
        boolean removes = options.prunes() && (options.allowsEmpty() || !inFiles.isEmpty());
        Map<String, Values> nextTree = new HashMap<>();
        Map<String, Values> nextBase = new HashMap<>(inFiles);
        List<String> listed = new ArrayList<>();
        List<String> drift = new ArrayList<>();
        for (String name : NAMES) {
            Values ours = tree.get(name);
            Values file = inFiles.get(name);
            Values was = options.isExact() ? ours : base.get(name);
            boolean stays = file == null && ours != null && !removes;
            if (stays && base.containsKey(name)) {
                nextBase.put(name, base.get(name));
            }
            Values result = stays ? ours : merged(was, ours, file);
            nextTree.compute(name, (same, none) -> result);
            if (stays && was != null) {
                listed.add("/listeners/" + name);
            } else if (!Objects.equals(result, file)) {
                drift.add("/listeners/" + name);
            }
        }

        boolean isTakenBack = random.nextInt(3) == 0;
        CommitOptions waiting = CommitOptions.standard().confirmWithin(Duration.ofMinutes(10));
        PreparedApply apply = prepare(isTakenBack ? root.with(waiting) : root, options, side);
        if (hasConflict && side == MergeChoice.LEAVE) {
            assertThatThrownBy(apply::submit).isInstanceOf(MergeConflictException.class);
            return;
        }
        CommitOutcome outcome = apply.submit();
        assertThat(apply.report().removals()).isEqualTo(listed);
        assertThat(apply.report().drift()).map(change -> change.path()).isEqualTo(drift);
        assertThat(outcome.kind() == CommitOutcome.Kind.UNCHANGED).isEqualTo(nextTree.equals(tree));
        if (isTakenBack && outcome.kind() == CommitOutcome.Kind.COMMITTED) {
            other.confirmations().rollback(outcome.commit().id().toString());
        } else {
            tree = nextTree;
            base = nextBase;
        }
    }

    private @Nullable Values merged(@Nullable Values was, @Nullable Values ours, @Nullable Values file) {
        if (ours == null || file == null) {
            return mergedValue(was, ours, file);
        }
        // In a node that both added, a value that the tree has set must be that of the file.
        Values from = was != null ? was : new Values(-ours.port, -ours.label);
        return new Values(
                mergedValue(from.port, ours.port, file.port), mergedValue(from.label, ours.label, file.label));
    }

    private <V extends @Nullable Object> V mergedValue(V was, V ours, V file) {
        if (Objects.equals(was, file) || Objects.equals(ours, file)) {
            return ours;
        }
        boolean isOursChanged = !Objects.equals(was, ours);
        hasConflict |= isOursChanged;
        return isOursChanged && side != MergeChoice.THEIRS ? ours : file;
    }
}
