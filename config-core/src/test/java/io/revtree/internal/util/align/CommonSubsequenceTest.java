package io.revtree.internal.util.align;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CommonSubsequenceTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    @Test
    void nearSequencesGetALongestSubsequence() {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + 2000; seed++) {
            Random random = new Random(seed);
            int kinds = 1 + random.nextInt(6);
            int[] left = random.ints(random.nextInt(25), 0, kinds).toArray();
            int[] right = random.ints(random.nextInt(25), 0, kinds).toArray();

            assertThat(checkedLength(left, right)).as("seed %d", seed).isEqualTo(longest(left, right));
        }
    }

    @Test
    void distantSequencesWithoutRepetitionGetALongestSubsequence() {
        List<Integer> items = new ArrayList<>(IntStream.range(0, 1000).boxed().toList());
        int[] left = items.stream().mapToInt(Integer::intValue).toArray();
        Collections.shuffle(items, new Random(1));
        int[] right = items.stream().mapToInt(Integer::intValue).toArray();

        assertThat(checkedLength(left, right)).isEqualTo(longest(left, right));
    }

    @Test
    void repeatedItemsBetweenUniqueOnesAreAlignedToo() {
        int[] left =
                IntStream.range(0, 3000).map(i -> i % 3 == 0 ? i + 10 : i % 3).toArray();
        int[] right =
                IntStream.range(0, 3000).map(i -> i % 6 == 0 ? -i - 1 : left[i]).toArray();

        assertThat(checkedLength(left, right)).isEqualTo(2500);
    }

    /** A quadratic algorithm would need 10^11 steps, and not end within the limit of a test. */
    @Test
    void longUnrelatedSequencesOfFewItemsShareMuch() {
        Random random = new Random(1);
        int[] left = random.ints(300_000, 0, 2).toArray();
        int[] right = random.ints(300_000, 0, 2).toArray();

        assertThat(checkedLength(left, right)).isGreaterThan(140_000);
    }

    private static int checkedLength(int[] left, int[] right) {
        int[] partners = CommonSubsequence.of(left, right);
        int length = 0;
        int last = -1;
        for (int i = 0; i < left.length; i++) {
            if (partners[i] != CommonSubsequence.NONE) {
                if (partners[i] <= last || right[partners[i]] != left[i]) {
                    throw new AssertionError("item " + i + " has the wrong partner " + partners[i]);
                }
                last = partners[i];
                length++;
            }
        }
        return length;
    }

    private static int longest(int[] left, int[] right) {
        int[][] lengths = new int[left.length + 1][right.length + 1];
        for (int x = 0; x < left.length; x++) {
            for (int y = 0; y < right.length; y++) {
                lengths[x + 1][y + 1] =
                        left[x] == right[y] ? lengths[x][y] + 1 : Math.max(lengths[x][y + 1], lengths[x + 1][y]);
            }
        }
        return lengths[left.length][right.length];
    }
}
