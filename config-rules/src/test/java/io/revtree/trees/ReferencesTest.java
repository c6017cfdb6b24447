package io.revtree.trees;

import static io.revtree.trees.Estates.PORT;
import static io.revtree.trees.Estates.brief;
import static io.revtree.trees.Estates.estate;
import static io.revtree.trees.Estates.port;
import static io.revtree.trees.Estates.profile;
import static io.revtree.trees.Estates.refusal;
import static io.revtree.trees.Estates.violations;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import io.revtree.CommitOptions;
import io.revtree.CommitOutcome;
import io.revtree.ConfigBranch;
import io.revtree.ConfigObserver;
import io.revtree.ConfigObserver.StoreOperation;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.DuplicateKeyException;
import io.revtree.InvalidPathException;
import io.revtree.MergeChoice;
import io.revtree.MergeConflictException;
import io.revtree.NodeNotFoundException;
import io.revtree.Reference;
import io.revtree.Schema;
import io.revtree.TypeMismatchException;
import io.revtree.Violation;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.trees.estate.Estate;
import io.revtree.trees.estate.Link;
import io.revtree.trees.estate.Optics;
import io.revtree.trees.estate.Port;
import io.revtree.trees.estate.Quota;
import io.revtree.trees.estate.Shaping;
import io.revtree.trees.estate.Site;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** References and unique values, and moves, which keep references intact. */
class ReferencesTest {

    private final KvStore store = KvStores.open("memory:");
    private final ConfigRoot root = ConfigRoot.create(store, estate());

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private static Port.Builder referringEverywhere(String profile) {
        return port("2")
                .setProfile(profile)
                .putByShift("a.m.", profile)
                .setExtension(Any.pack(Shaping.newBuilder().setProfile(profile).build()));
    }

    @Test
    void aValueThatIsNotAKeyIsRefusedInAFieldAListAMapAndAnAny() {
        Port wrong = referringEverywhere("lab").addVlans(10).addVlans(20).build();

        assertThat(brief(refusal(() -> root.add("/sites/a/ports", wrong))))
                .containsExactly(
                        "/sites/a/ports/2 profile=\"lab\" refers_to",
                        "/sites/a/ports/2 vlans[1]=20 refers_to",
                        "/sites/a/ports/2 by_shift[\"a.m.\"]=\"lab\" refers_to",
                        "/sites/a/ports/2 extension.profile=\"lab\" refers_to");
        root.add("/sites/b/ports", referringEverywhere("guest").addVlans(20).build());
    }

    @Test
    void aRemovalOfATargetNamesWhoRefersToIt() {
        assertThat(refusal(() -> root.remove("/profiles/office")))
                .containsExactly(new Violation(
                        PORT,
                        "profile",
                        "refers_to",
                        "refers to /profiles/office, which would be removed; change this reference first",
                        "\"office\"",
                        List.of()));

        root.transactVoid(edits -> {
            edits.remove("/profiles/office");
            edits.setField(PORT, "profile", null);
        });
        root.remove("/sites/a"); // its VLAN goes together with the port that refers to it
    }

    @Test
    void aReferenceAndTheRemovalOfItsTargetDoNotBothLandFromTwoProcesses() {
        try (ConfigRoot other = ConfigRoot.load(store)) {
            ConfigTransaction removal = other.begin();
            removal.remove("/profiles/guest");
            assertThat(removal.preview().violations()).isEmpty();
            root.setField(PORT, "profile", "guest");
            assertThat(brief(refusal(removal::commit))).containsExactly(PORT + " profile=\"guest\" refers_to");

            ConfigTransaction reference = root.begin();
            reference.setField(PORT, "profile", "office");
            other.remove("/profiles/office");
            assertThat(brief(refusal(reference::commit))).containsExactly(PORT + " profile=\"office\" refers_to");
        }
    }

    @Test
    void twoValidBranchesDoNotMergeIntoADanglingReferenceOrADuplicate() {
        ConfigBranch side = root.branch("side", "main");
        side.remove("/profiles/guest");
        side.add("/sites/a/ports", port("2").setAddress("10.0.0.2").build());
        root.add(
                "/sites/a/ports",
                port("3").setAddress("10.0.0.2").setProfile("guest").build());

        assertThat(brief(refusal(() -> root.merge("side"))))
                .containsExactly(
                        "/sites/a/ports/3 profile=\"guest\" refers_to", "/sites/a/ports/2 address=\"10.0.0.2\" unique");
        assertThat(refusal(() -> side.merge("main"))).hasSize(2);
    }

    @Test
    void aBranchWithRulesIsNotFastForwarded() {
        root.branch("side", "main").remove("/profiles/guest");

        CommitOutcome outcome =
                root.prepareMerge("side", conflict -> MergeChoice.OURS).submit();

        assertThat(outcome.kind()).isEqualTo(CommitOutcome.Kind.COMMITTED);
    }

    @Test
    void uniqueHoldsAmongTheSetValuesOfOneContainer() {
        Port same = port("2").setAddress("10.0.0.1").build();

        assertThat(refusal(() -> root.add("/sites/a/ports", same)))
                .extracting(Violation::message)
                .containsExactly(PORT + " has the same value; choose another one");
        root.add("/sites/b/ports", same);
        root.add("/sites/a/spares", same);
        root.add("/sites/a/ports", port("3").build());
        root.add("/sites/a/ports", port("4").build());
        root.transactVoid(edits -> {
            edits.setField(PORT, "address", "10.0.0.3");
            edits.setField("/sites/a/ports/3", "address", "10.0.0.1");
        });
    }

    @Test
    void uniqueHoldsInTheSingleChildrenOfAContainersChildren() {
        Optics optics = Optics.newBuilder().setSerial("X1").build();
        root.put(PORT + "/optics", optics);

        assertThat(brief(refusal(() ->
                        root.add("/sites/a/ports", port("2").setOptics(optics).build()))))
                .containsExactly("/sites/a/ports/2/optics serial=\"X1\" unique");
    }

    @Test
    void aSnapshotListsReferencesInBothDirections() {
        root.setField("/", "fallback", "guest");
        Reference toProfile = new Reference(PORT, "profile", "/profiles/office");
        Reference toVlan = new Reference(PORT, "vlans[0]", "/sites/a/vlans/10");

        assertThat(root.head().referencesTo("/profiles/office")).containsExactly(toProfile);
        assertThat(root.head().referencesTo("/profiles"))
                .containsExactly(new Reference("/", "fallback", "/profiles/guest"), toProfile);
        assertThat(root.head().referencesTo("/sites/a")).containsExactly(toVlan);
        assertThat(root.at("main~1").referencesTo("/profiles/guest")).isEmpty();
        assertThat(root.head().referencesFrom(PORT)).containsExactly(toProfile, toVlan);
        assertThat(root.head().referredContainers("/sites/b/ports/new"))
                .containsEntry("estate.Port.vlans", "/sites/b/vlans")
                .containsEntry("estate.Shaping.profile", "/profiles");
    }

    @Test
    void aMoveChangesAKeyAndAllReferencesInOneCommit() {
        root.add("/sites/a/spares", referringEverywhere("office").build());
        root.add("/quotas", Quota.newBuilder().setProfile("office").build());
        root.setField("/profiles/office", "parent", "office");
        long sequence = root.head().commit().sequence();

        root.move("/profiles/office", "/profiles/desk%2F1");

        assertThat(root.head().commit().sequence()).isEqualTo(sequence + 1);
        assertThat(root.keys("/profiles")).containsExactly("desk%2F1", "guest");
        assertThat(root.keys("/quotas")).containsExactly("desk%2F1");
        assertThat(root.get("/sites/a/spares/0", Port.class))
                .isEqualTo(referringEverywhere("desk/1").build());
        assertThat(root.head().referencesTo("/profiles/desk%2F1")).hasSize(6);
        assertThat(violations(root.head())).isEmpty();
    }

    @Test
    void aMoveThatOutlastsARollbackKeepsItsReferences() {
        root.add("/sites/a/spares", referringEverywhere("office").build());
        root.add("/quotas", Quota.newBuilder().setProfile("office").build());
        root.setField("/", "fallback", "office");
        root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1))).transactVoid(edits -> {
            edits.move("/profiles/office", "/profiles/desk%2F1");
            edits.move("/sites/a/vlans/10", "/sites/a/vlans/11");
            edits.setField(PORT, "address", "10.0.0.2");
        });
        root.setField("/", "fallback", "guest");
        root.setField("/profiles/desk%2F1", "parent", "guest");

        root.confirmations().rollback(null);

        assertThat(root.keys("/profiles")).containsExactly("desk%2F1", "guest");
        assertThat(root.keys("/quotas")).containsExactly("desk%2F1");
        assertThat(root.get("/sites/a/spares/0", Port.class))
                .isEqualTo(referringEverywhere("desk/1").build());
        assertThat(root.get(PORT, Port.class))
                .isEqualTo(port("1")
                        .setProfile("desk/1")
                        .addVlans(11)
                        .setAddress("10.0.0.1")
                        .build());
        assertThat(root.get("/", Estate.class).getFallback()).isEqualTo("guest");
        assertThat(violations(root.head())).isEmpty();
    }

    @Test
    void aMoveTakesChildrenAlongAndFollowsKeysOfSeveralFields() {
        root.add("/links", Link.newBuilder().setFrom("a").setTo("a").build());
        root.setField("/", "uplink", "a,a");

        root.move("/sites/a", "/sites/x%2Cy");
        root.move("/sites/x%2Cy/vlans/10", "/sites/x%2Cy/vlans/4000000000");

        assertThat(root.get("/", Estate.class).getUplink()).isEqualTo("x%2Cy,x%2Cy");
        assertThat(root.get("/sites/x%2Cy/ports/1", Port.class).getVlansList()).containsExactly((int) 4_000_000_000L);
    }

    @Test
    void aMoveIsRepeatedForAReferenceThatIsCommittedMeanwhile() {
        AtomicInteger tries = new AtomicInteger();

        root.transactVoid(edits -> {
            edits.move("/profiles/guest", "/profiles/visitor");
            if (tries.incrementAndGet() == 1) {
                CompletableFuture.runAsync(() -> root.setField("/", "fallback", "guest"), Thread::startVirtualThread)
                        .join();
            }
        });

        assertThat(root.get("/", Estate.class).getFallback()).isEqualTo("visitor");
    }

    @Test
    void aMoveNeitherCopiesNorRevivesANodeThatIsGone() {
        ConfigTransaction second = root.begin();
        second.move("/profiles/guest", "/profiles/second");
        root.move("/profiles/guest", "/profiles/first");

        assertThatThrownBy(second::commit).isInstanceOf(MergeConflictException.class);

        root.add("/quotas", Quota.newBuilder().setProfile("office").build());
        ConfigTransaction cascade = root.begin();
        cascade.move("/profiles/office", "/profiles/desk");
        root.remove("/quotas/office");

        assertThat(cascade.preview().conflicts()).hasSize(1);
        assertThatThrownBy(() -> cascade.rebase("main", conflict -> MergeChoice.THEIRS))
                .isInstanceOf(MergeConflictException.class);
        assertThatThrownBy(cascade::commit).isInstanceOf(MergeConflictException.class);
    }

    @Test
    void aProgramWhoseProtosLackTheRulesReadsNothingBackFromTheStore() {
        Schema stricter = Schema.builder(Estate.getDefaultInstance())
                .unique("estate.Port.note")
                .build();
        try (ConfigRoot owner = ConfigRoot.builder(store, stricter).load()) {
            owner.upgradeSchema("Make notes unique");
        }
        AtomicInteger reads = new AtomicInteger();
        ConfigObserver observer = new ConfigObserver() {
            @Override
            public void storeCalled(StoreOperation operation, Duration took, @Nullable Throwable fault) {
                reads.addAndGet(operation == StoreOperation.READ_BLOBS ? 1 : 0);
            }
        };
        try (ConfigRoot program = ConfigRoot.builder(store).observer(observer).load(Estate.getDefaultInstance())) {
            program.transactVoid(edits -> IntStream.range(0, 500)
                    .forEach(i -> edits.add(
                            "/sites/a/ports", port("p" + i).setNote("n" + i).build())));
            reads.set(0);

            program.setField("/sites/a/ports/p7", "note", "new");
            assertThat(refusal(() -> program.setField("/sites/a/ports/p400", "note", "new")))
                    .hasSize(1);
            assertThat(reads).hasValue(0);
        }
    }

    @Test
    void aMoveThatIsNotPossibleSaysWhy() {
        root.add("/sites/a/spares", port("s").build());

        assertThatThrownBy(() -> root.move("/profiles/office", "/profiles/")).hasMessageContaining("would be unset");
        assertThatThrownBy(() -> root.move("/profiles/guest", "/profiles/office"))
                .isInstanceOf(DuplicateKeyException.class);
        assertThatThrownBy(() -> root.move("/profiles/none", "/profiles/x")).isInstanceOf(NodeNotFoundException.class);
        assertThatThrownBy(() -> root.move(PORT, "/sites/b/ports/1"))
                .isInstanceOf(InvalidPathException.class)
                .hasMessageContaining("name a child of /sites/a/ports");
        assertThatThrownBy(() -> root.move("/sites/a/spares/0", "/sites/a/spares/1"))
                .hasMessageContaining("has no key");
    }

    @Test
    void aMoveToAKeyThatAReferenceCannotHoldIsRefused() {
        Schema schema = Schema.builder(Estate.getDefaultInstance())
                .refersTo("estate.Port.speed", "/profiles")
                .build();
        try (KvStore other = KvStores.open("memory:");
                ConfigRoot numbered = ConfigRoot.builder(other, schema).create(estate())) {
            numbered.add("/profiles", profile("7"));
            numbered.setField(PORT, "speed", 7);

            assertThatThrownBy(() -> numbered.move("/profiles/7", "/profiles/seven"))
                    .isInstanceOf(TypeMismatchException.class)
                    .hasMessageContaining("speed cannot hold the new key 'seven'");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "estate.Port.note | /profile | /profile is not a container with keys",
                "estate.Port.note | /profiles/office | /profiles/office is not a container with keys",
                "estate.Port.note | ../../spares | ../../spares is not a container with keys",
                "estate.Port.note | .. | where .. is the container estate.Site.spares",
                "estate.Profile.name | ../../../profiles | leads above the root",
                "estate.Shaping.profile | /nowhere | /nowhere is not a container with keys"
            })
    void aPathThatNamesNoContainerWithKeysIsRefusedWithTheSchema(String field, String path, String problem) {
        Schema schema = Schema.builder(Estate.getDefaultInstance())
                .refersTo(field, path)
                .build();
        try (KvStore other = KvStores.open("memory:")) {
            assertThatThrownBy(() -> ConfigRoot.builder(other, schema).create(Estate.getDefaultInstance()))
                    .isInstanceOf(InvalidSchemaException.class)
                    .hasMessageContaining(field)
                    .hasMessageContaining(problem);
        }
    }

    @Test
    void uniqueOutsideOfAnyContainerIsRefusedWithTheSchema() {
        Schema schema = Schema.builder(Estate.getDefaultInstance())
                .unique("estate.Estate.fallback")
                .build();
        try (KvStore other = KvStores.open("memory:")) {
            assertThatThrownBy(() -> ConfigRoot.builder(other, schema).create(estate()))
                    .isInstanceOf(InvalidSchemaException.class)
                    .hasMessageContaining("estate.Estate.fallback: unique holds among the children of a container");
        }
    }

    @Test
    void aLargeImportIsCheckedToItsEnd() {
        Site.Builder site = Site.newBuilder().setName("c");
        for (int i = 1000; i < 6000; i++) {
            site.addPorts(port("p" + i).setAddress("a" + i).setProfile("guest"));
        }
        site.addPorts(port("q").setAddress("a1000").setProfile("lab").setSpeed(101));

        assertThat(refusal(() -> root.add("/sites", site.build())))
                .map(each -> each.path() + " " + each.rule())
                .containsExactly(
                        "/sites/c/ports/p1000 unique",
                        "/sites/c/ports/q uint32.lte",
                        "/sites/c/ports/q refers_to",
                        "/sites/c/ports/q unique");
    }
}
