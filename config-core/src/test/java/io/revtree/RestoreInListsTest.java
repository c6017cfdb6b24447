package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.revtree.sample.Region;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Restoring in containers without keys, where a position can pass from one element to another. */
class RestoreInListsTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    private final KvStore store = Sample.store();
    private final Schema schema = Schema.builder(Region.getDefaultInstance())
            .child(Region.getDescriptor().getFullName() + ".regions")
            .build();
    private final ConfigRoot root = ConfigRoot.builder(store, schema).create(region("", "a", "b", "c"));

    @BeforeEach
    void tag() {
        root.tag("old");
    }

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private static Region region(String name, String... children) {
        Region.Builder region = Region.newBuilder().setName(name);
        List.of(children).forEach(child -> region.addRegions(region(child)));
        return region.build();
    }

    private String names(String list) {
        return root.list(list).stream().map(RestoreInListsTest::name).collect(Collectors.joining(" "));
    }

    private static String name(Message region) {
        return ((Region) region).getName();
    }

    private void restores(int position, String expected) {
        root.restore("/regions/" + position, "old");
        assertThat(names("/regions")).isEqualTo(expected);
    }

    private void isRefused(String path, String list) {
        Commit head = root.head().commit();
        assertThatThrownBy(() -> root.restore(path, "old"))
                .hasMessageStartingWith(path + ": ")
                .hasMessageContaining("restore " + list + " ");
        assertThatThrownBy(() -> root.transactVoid(tx -> tx.restore(path, "old")))
                .hasMessageContaining("restore " + list + " ");
        assertThat(root.head().commit()).isEqualTo(head);
    }

    @Test
    void aRemovedElementIsInsertedOnce() {
        root.remove("/regions/0");
        root.add("/regions", region("d"));
        restores(0, "a b c d");
        restores(0, "a b c d");
        root.update("/regions/0", region("A"));
        restores(0, "a b c d");
    }

    @Test
    void anElementThatTookTheLastPositionStays() {
        root.remove("/regions/2");
        root.add("/regions", region("d"));
        restores(2, "a b c d");
    }

    @Test
    void aRemovedElementReturnsBetweenItsNeighbours() {
        root.add("/regions", region("d"));
        root.tag("old");
        root.remove("/regions/2");
        root.update("/regions/1", region("B"));
        root.update("/regions/2", region("D"));
        root.remove("/regions/0");
        restores(2, "B c D");

        root.restore("/", "old");
        root.tag("old");
        root.replaceSubtree("/", region(""));
        restores(0, "a");
        restores(3, "a d");
        restores(1, "a b d");
    }

    @Test
    void anElementWhoseEqualNeighbourMayHaveTakenItsPlaceIsRefused() {
        root.replaceSubtree("/", region("", "x", "x", "y"));
        root.remove("/regions/0");
        isRefused("/regions/0", "/regions");
    }

    @Test
    void editedElementsAreRestoredOneByOne() {
        for (int i = 0; i < 3; i++) {
            root.update("/regions/" + i, region("edited" + i));
        }
        root.add("/regions", region("d"));
        restores(2, "edited0 edited1 c d");
        restores(0, "a edited1 c d");
        restores(3, "a edited1 c");
    }

    @Test
    void anElementThatHasMovedIsRefused() {
        root.remove("/regions/0");
        isRefused("/regions/1", "/regions");
        isRefused("/regions/2", "/regions");
        for (String names : List.of("x a b c", "c b a", "b c x", "B c")) {
            root.restore("/", "old");
            root.replaceSubtree("/", region("", names.split(" ", -1)));
            isRefused("/regions/0", "/regions");
        }
    }

    @Test
    void anElementThatWasPushedBehindTheOldEndIsNotRemoved() {
        root.replaceSubtree("/", region("", "x", "a", "b", "c"));
        isRefused("/regions/3", "/regions");
    }

    @Test
    void aPlaceBelowAnotherElementIsRefused() {
        root.put("/regions/0", region("a", "a0", "a1"));
        root.put("/regions/1", region("b", "b0"));
        root.tag("old");
        root.remove("/regions/0/regions/0");
        isRefused("/regions/0/regions/1", "/regions/0/regions");
        root.restore("/regions/0/regions/0", "old");
        assertThat(names("/regions/0/regions")).isEqualTo("a0 a1");

        root.remove("/regions/0");
        isRefused("/regions/0/regions", "/regions");
        isRefused("/regions/0/regions/0", "/regions");
    }

    @Test
    void theEditsOfTheSameTransactionAndOfAnotherBranchCount() {
        root.transactVoid(tx -> {
            tx.remove("/regions/0");
            tx.restore("/regions/0", "old");
            tx.add("/regions", region("d"));
        });
        assertThat(names("/regions")).isEqualTo("a b c d");

        root.branch("side", "main").update("/regions/1", region("B"));
        root.restore("/regions/1", "side");
        assertThat(names("/regions")).isEqualTo("a B c d");
        root.remove("/regions/0");
        assertThatThrownBy(() -> root.restore("/regions/1", "side")).hasMessageContaining("restore /regions ");
    }

    /** The first letter of a name tells the element, whatever edits it had. */
    @Test
    void noOtherElementIsEverLostOrChanged() {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + 200; seed++) {
            Random random = new Random(seed);
            root.replaceSubtree("/", region("", "a", "b", "c"));
            String old = root.head().commit().id().toString();
            for (char added = 'd'; added < 'e' + seed % 4; added++) {
                editAtRandom(random, added);
            }
            List<String> before =
                    root.list("/regions").stream().map(RestoreInListsTest::name).toList();
            int position = random.nextInt(3);
            try {
                root.restore("/regions/" + position, old);
            } catch (ConfigException e) {
                assertThat(e).as("seed %d", seed).hasMessageContaining("restore /regions ");
                continue;
            }
            String restored = "abc".substring(position, position + 1);
            List<String> expected = new ArrayList<>(before);
            expected.removeIf(name -> name.startsWith(restored));
            expected.add(restored);
            Collections.sort(expected);
            assertThat(names("/regions")).as("seed %d", seed).isEqualTo(String.join(" ", expected));
        }
    }

    private void editAtRandom(Random random, char added) {
        int size = root.list("/regions").size();
        int edit = size == 0 ? 0 : random.nextInt(3);
        String path = "/regions/" + random.nextInt(Math.max(size, 1));
        switch (edit) {
            case 0 -> root.add("/regions", region(String.valueOf(added)));
            case 1 -> root.remove(path);
            default -> root.update(path, region(name(root.get(path)) + "+"));
        }
    }
}
