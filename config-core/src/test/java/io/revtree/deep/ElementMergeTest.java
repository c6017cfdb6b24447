package io.revtree.deep;

import static io.revtree.deep.Merging.routes;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.sample.Gateways.Route;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A list of messages merges by element. Each row has the base, the two sides, and the result or the places of the conflicts. */
class ElementMergeTest {

    private static final Merging BY_CONTENT = new Merging(Merging.DEEP);
    private static final Merging BY_KEY = new Merging(Merging.KEYED);

    @AfterAll
    static void close() {
        BY_CONTENT.close();
        BY_KEY.close();
    }

    private static void check(Merging merging, String base, String ours, String theirs, String expected) {
        if (expected.startsWith("[")) {
            merging.conflicts(routes(base), routes(ours), routes(theirs), expected.split(" ", -1));
        } else {
            merging.merges(routes(base), routes(ours), routes(theirs), routes(expected));
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            two fields of one element   | a b     | a,cluster=x b | a,prefix=/y b   | a,cluster=x,prefix=/y b
            neighbours                  | a b     | a,cluster=x b | a b,cluster=y   | a,cluster=x b,cluster=y
            insertion before an edit    | a b     | n a b         | a,retries=2 b   | n a,retries=2 b
            removal before an edit      | a b c   | b c           | a b,retries=2 c | b,retries=2 c
            insertion and edit on one   | a b     | n a,timeout=1 b | a,retries=2 b | n a,timeout=1,retries=2 b
            insertions at two places    | a       | m a           | a n             | m a n
            equal insertions            | a b     | a n b         | a n b,retries=2 | a n b,retries=2
            overlapping removals        | a b c d | c d           | a d             | d
            insertion beside a removal  | a b c   | a c           | a b n c         | a n c
            replaced neighbours         | a b     | m b           | a n             | m n
            an edit follows a move      | a b c   | b c a         | a,retries=2 b c | b c a,retries=2
            equal moves                 | a b c   | b c a         | b n c a         | b n c a
            a move past a removal       | a b c d | b c d a       | a b d           | b d a
            moves far apart             | a b c d e | b a c d e   | a b c e d       | b a c e d
            all removed and one added   | a       | ''            | a n             | n
            """)
    void changesOfDifferentThingsMerge(String name, String base, String ours, String theirs, String expected) {
        check(BY_CONTENT, base, ours, theirs, expected);
        check(BY_KEY, base, ours, theirs, expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            one leaf                  | a b     | n a b,cluster=x | a b,cluster=y  | [1].cluster | [name=b].cluster
            members of a oneof        | a       | a,cluster=x     | a,redirect=y   | [0].cluster | [name=a].cluster
            insertions at one place   | a b     | a m b           | a n b          | [1]         | [1]
            one element at two places | a b     | n a b           | a b n          | [0]         | [0]
            one key with two contents | a       | a n,retries=1   | a n,retries=2  | [1]         | [name=n]
            a move against a move     | a b c   | b a c           | b c a          | [0]         | [0]
            moves of two elements     | a b c   | b a c           | a c b          | [0]         | [0]
            a move against a removal  | a b c   | b c a           | b c            | [0]         | [0]
            a swap against a removal  | a b c   | b a c           | b c            | [0]         | [0]
            and against the other one | a b c   | b a c           | a c            | [0]         | [0]
            a removal against an edit | a b c   | a c             | a b,retries=2 c | [1]        | [name=b]
            two of them               | a b     | ''              | a,retries=2 b,retries=2 | [0] [1] | [name=a] [name=b]
            replaced against edited   | a b     | n b             | a,retries=2 b  | [0]         | [0]
            replaced against removed  | a b     | n b             | b              | [0]         | [0]
            an insertion after a replacement | a b | a m          | a b n          | [1]         | [1]
            an insertion into a swap  | a b     | b a             | a n b          | [0]         | [0]
            moved and edited against removed | a b c | b c a,retries=2 | b c       | [0]         | [0]
            """)
    void changesOfOneThingConflict(String name, String base, String ours, String theirs, String place, String keyed) {
        check(BY_CONTENT, base, ours, theirs, place);
        check(BY_KEY, base, ours, theirs, keyed);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            one of two equal ones removed | a a   | a                 | a a,retries=2   | [0]
            an equal one inserted         | a b   | a a b             | a,retries=2 b   | [0]
            an equal one moved            | a b a | b a a             | a b a,retries=2 | [0]
            equal ones edited in place    | a a   | a,timeout=1 a     | a a,retries=2   | a,timeout=1 a,retries=2
            a move with an edit           | a b c | b c a,timeout=1   | a,retries=2 b c | [0]
            moved, half edited, removed   | a,timeout=1 b | b a,cluster=x,timeout=2 | b | [0]
            moved, all common fields edited | a,cluster=x,timeout=1 b,cluster=x,timeout=1 | b,cluster=x,timeout=1 a,timeout=2 | b,cluster=x,timeout=1 | [0]
            a swap with edits             | a b   | b,timeout=1 a,timeout=1 | a,retries=2 b | [0]
            two edited copies             | a     | a,name=x a,timeout=1 | a,retries=2  | [0]
            most fields changed           | a b   | n,cluster=to-a b  | a,retries=2 b   | [0]
            one of two near ones is left  | a a,name=b | a,name=c     | a a,name=b,retries=2 | [0]
            the left one is recognizable  | a a,name=b | a,name=b,timeout=1 | a a,name=b,retries=2 | a,name=b,timeout=1,retries=2
            a near one takes the place    | a b a,name=c | a,name=n b a,name=c a,timeout=1 | a,retries=2 b a,name=c | [0]
            the only difference is edited | a a,name=b | a,name=c a,name=b | a,retries=2 a,name=b | a,name=c,retries=2 a,name=b
            """)
    void withoutAKeyAnyDoubtIsAConflict(String name, String base, String ours, String theirs, String expected) {
        check(BY_CONTENT, base, ours, theirs, expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a move with an edit    | a b c | b c a,timeout=1 | a,retries=2 b c | b c a,timeout=1,retries=2
            all else changed       | a b   | n,name=a b      | a,retries=2 b   | n,name=a,retries=2 b
            another key            | a b   | a,name=n b      | a,retries=2 b   | [0]
            one key at two places  | a     | n,retries=1 a   | a n,retries=2   | [0]
            repeated keys          | a b,name=a | b,name=a   | a b,name=a,retries=2 | b,name=a,retries=2
            repeated and equal     | a a   | a               | a a,retries=2   | [0]
            a key becomes repeated | a     | n,name=a a      | a,retries=2     | n,name=a a,retries=2
            empty keys             | a,name= b,name= | b,name= | a,name= b,name=,retries=2 | b,name=,retries=2
            the only empty key     | a,name= | n,name=       | a,name=,retries=2 | [0]
            """)
    void aKeyIdentifiesAnElementUnlessItIsEmptyOrRepeated(
            String name, String base, String ours, String theirs, String expected) {
        check(BY_KEY, base, ours, theirs, expected);
    }

    @Test
    void longListsMergeWhateverTheirOrder() {
        int size = 2_000;
        List<Route> base =
                IntStream.range(0, size).mapToObj(i -> Merging.route("r" + i)).toList();
        List<Route> edited = base.stream()
                .map(route -> route.toBuilder().setPriority(Route.Priority.HIGH).build())
                .toList();
        List<Route> shuffled = new ArrayList<>(base);
        List<Route> both = new ArrayList<>(edited);
        Collections.shuffle(shuffled, new Random(1));
        Collections.shuffle(both, new Random(1));

        Merging.Result result =
                BY_CONTENT.of(Merging.withRoutes(base), Merging.withRoutes(shuffled), Merging.withRoutes(edited));

        assertThat(result.places()).isEmpty();
        assertThat(result.tree().equals(Merging.withRoutes(both))).isTrue();
    }
}
