package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.revtree.internal.bridge.Bridge;
import io.revtree.sample.Adapter;
import io.revtree.sample.Device;
import io.revtree.sample.Port;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rolling a commit back removes its change, and nobody else's. */
class TakingBackTest extends WaitingCommits {
    @Test
    void laterChangesStayFieldByFieldAndAreListed() {
        String id = waiting(edit -> {
            set(edit, "0", "version", "anna's");
            set(edit, "0", "vendor", "anna's");
        });
        set(other.with(CommitOptions.standard().author("bob")), "0", "vendor", "bob's");
        String over = other.head().commit().id().toString().substring(0, 12);
        set(other, "1", "vendor", "elsewhere");

        Commit rollback = result(bob().rollback(id));

        assertThat(other.get("/adapters/0"))
                .isEqualTo(Sample.adapter("0").toBuilder().setVendor("bob's").build());
        assertThat(other.get("/adapters/1", Adapter.class).getVendor()).isEqualTo("elsewhere");
        assertThat(rollback.message()).isEqualTo("""
                rolled back by bob: %s

                Later commits have changed these places, which stay as they are:
                  /adapters/0 vendor (%s by bob)""".formatted(id, over));
        assertThat(Bridge.listsOfRollback(rollback))
                .isEqualTo(rollback.message().lines().skip(2).toList());
    }

    @Test
    void aValueThatSomebodySetAwayAndBackStays() {
        String id = waitingVersion("2");
        Sample.set(other, "0", "3");
        Sample.set(other, "0", "2");

        bob().rollback(id);

        assertThat(version()).isEqualTo("2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"012", "021", "102", "120", "201", "210"})
    void aValueGoesBackToTheNewestThatWasNotTakenBack(String order) {
        Sample.set(root, "0", "start");
        List<String> ids = List.of(waitingVersion("0"), waitingVersion("1"), waitingVersion("2"));
        List<String> standing = new ArrayList<>(List.of("start", "0", "1", "2"));

        for (int i = 0; i < order.length(); i++) {
            char each = order.charAt(i);
            bob().rollback(ids.get(each - '0'));
            other.prune(NEWEST);
            other.collectGarbage();

            standing.remove(String.valueOf(each));
            assertThat(version()).isEqualTo(standing.get(standing.size() - 1));
        }
        assertThat(deadlineTags()).isEmpty();
    }

    @Test
    void aChainOfOverlappingCommitsEndsAtTheLastConfirmedValue() {
        bob().confirm(waitingVersion("confirmed"));
        String earlier = waitingVersion("0");
        for (int i = 1; i < 6; i++) {
            String next = waitingVersion("" + i);
            bob().rollback(earlier);
            other.prune(NEWEST);
            other.collectGarbage();
            earlier = next;
        }

        later(11).confirmations().settle();

        assertThat(version()).isEqualTo("confirmed");
    }

    @Test
    void anAddedNodeStaysOnlyForSomebodyElsesChangeInIt() {
        String id = waiting(edit -> {
            edit.add("/devices", Device.newBuilder().setId("used").build());
            edit.add("/devices", Device.newBuilder().setId("unused").build());
            edit.remove("/adapters/4");
        });
        other.refresh();
        other.add("/devices/used/ports", Port.newBuilder().setPortNo(1).build());

        assertThat(result(bob().rollback(id)).message()).contains("/devices/used (");

        assertThat(other.keys("/devices")).containsExactly("used");
        assertThat(other.exists("/devices/used/ports/1")).isTrue();
        assertThat(other.get("/adapters/4")).isEqualTo(Sample.adapter("4"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"01", "10"})
    void aNodeThatStaysForSomebodyElseLosesTheValuesOfOtherCommitsThatAreTakenBack(String order) {
        Adapter added = Adapter.newBuilder().setId("new").setVendor("added").build();
        List<String> ids = List.of(
                waiting(edit -> edit.add("/adapters", added)), waiting(edit -> set(edit, "new", "vendor", "risky")));
        other.refresh();
        set(other, "new", "version", "bob's");

        order.chars().forEach(each -> bob().rollback(ids.get(each - '0')));

        assertThat(other.get("/adapters/new"))
                .isEqualTo(added.toBuilder().setVersion("bob's").build());
    }

    @Test
    void aContainerWithoutKeysThatStaysIsListed() {
        String id = waiting(edit -> edit.add("/notes", Sample.note("anna's")));
        other.refresh();
        other.add("/notes", Sample.note("bob's"));

        assertThat(result(bob().rollback(id)).message()).contains("\n  / notes (");
    }

    @Test
    void theEditOfAHookInAnEarlierWayBackKeepsNoNode() {
        String added = waiting(edit -> edit.add("/adapters", Sample.adapter("new")));
        String edited = waiting(edit -> Sample.set(edit, "new", "2"));
        before("/adapters/new", ChangeKind.UPDATE, change -> {
            if (!Sample.after(change).getVendor().equals("stamp")) {
                set(root, "new", "vendor", "stamp");
            }
        });

        root.confirmations().rollback(edited);
        root.confirmations().rollback(added);

        assertThat(root.exists("/adapters/new")).isFalse();
    }

    @Test
    void aProgramTakesBackChangesOfChildrenThatItDoesNotKnow() throws TextFormat.ParseException {
        Schema older = new ProtoFile("proto3")
                .message("Root", "string name = 1")
                .schema()
                .build();
        Schema newer = new ProtoFile("proto3")
                .message("Item", "string id = 1", "string a = 2", "string b = 3")
                .message("Root", "string name = 1", "repeated .t.Item items = 2")
                .schema()
                .child("t.Root.items", "id")
                .build();
        String large = "'" + "x".repeat(300) + "'"; // so that the node is an object of its own
        try (KvStore shared = Sample.store();
                ConfigRoot writer =
                        ConfigRoot.builder(shared, newer).create(parsed(newer, "items {id: '1' a: " + large + "}"));
                ConfigRoot keeper = ConfigRoot.builder(shared, older)
                        .check((change, violations) -> {})
                        .load()) {
            writer.with(ANNA)
                    .replaceSubtree("/", parsed(newer, "name: 'anna' items {id: '1' a: 'anna'} items {id: '2'}"));
            writer.setField("/items/1", "b", "bob");

            keeper.confirmations("anna").rollback(null);

            assertThat(writer.refresh().getDeep("/"))
                    .isEqualTo(parsed(newer, "items {id: '1' a: " + large + " b: 'bob'}"));
            assertThat(ConfigRoot.verify(shared).faults()).isEmpty();
        }
    }

    private static Message parsed(Schema schema, String text) throws TextFormat.ParseException {
        Message.Builder message = DynamicMessage.newBuilder(schema.root());
        TextFormat.merge(text, message);
        return message.build();
    }

    @Test
    void aLongHistoryIsKeptFromPrunesAndReplayed() {
        waiting(edit -> {
            Sample.set(edit, "0", "anna's");
            Sample.set(edit, "1", "anna's");
        });
        for (int i = 0; i < 1_100; i++) {
            Sample.set(root, i == 511 || i == 512 ? "1" : "2", i == 512 ? "anna's" : "v" + i);
        }
        other.prune(NEWEST);
        other.collectGarbage();

        later(100_000).confirmations().settle();

        assertThat(version()).isEmpty();
        assertThat(Sample.version(other, "1")).isEqualTo("anna's");
        assertThat(other.prune(NEWEST).kept()).isEqualTo(1);
    }

    @Test
    void checksDoNotStopItAndTheirViolationsAreListed() {
        Sample.set(root, "0", "bad");
        String id = waitingVersion("good");
        root.close(); // its keeper has no check, and could carry out the decision first

        Commit wayBack = result(open(ConfigRoot.builder(store).check(CheckedRoots.NO_BAD_VERSION))
                .confirmations()
                .rollback(id));

        assertThat(version()).isEqualTo("bad");
        assertThat(wayBack.message())
                .endsWith(
                        "These violations remain, for which any other commit would be refused:\n  /adapters/0 version: the version is bad");
    }

    @Test
    void otherThreadsOfTheProcessGoOnCommitting() {
        AtomicBoolean isOver = new AtomicBoolean();
        List<AtomicInteger> counts = List.of(new AtomicInteger(), new AtomicInteger());
        List<CompletableFuture<Void>> writers = List.of(1, 2).stream()
                .map(i -> CompletableFuture.runAsync(
                        () -> {
                            for (int n = 0; n < 2_000 && (n == 0 || !isOver.get()); n++) {
                                Sample.set(root, "" + i, "" + counts.get(i - 1).incrementAndGet());
                            }
                        },
                        work -> new Thread(work).start()))
                .toList();

        for (int i = 0; i < 10; i++) {
            root.confirmations().rollback(waitingVersion("2"));
            assertThat(version()).isEmpty();
        }
        isOver.set(true);
        writers.forEach(CompletableFuture::join);

        assertThat(Sample.version(other.refresh(), "1")).isEqualTo(counts.get(0).toString());
        assertThat(Sample.version(other, "2")).isEqualTo(counts.get(1).toString());
    }
}
