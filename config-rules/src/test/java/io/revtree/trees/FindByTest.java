package io.revtree.trees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigView;
import io.revtree.ContainerPath;
import io.revtree.RuleViolationException;
import io.revtree.Schema;
import io.revtree.TypeMismatchException;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.trees.estate.Estate;
import io.revtree.trees.estate.Port;
import io.revtree.trees.estate.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lookup of a node by a unique value, also by a rule of the program that the stored schema lacks. */
class FindByTest {

    private static final ContainerPath<Site> SITES = ContainerPath.of("/sites", Site.class);
    private static final ContainerPath<Port> PORTS = SITES.child("north").children("ports", Port.class);
    private static final Schema RULED =
            Schema.builder(Estate.getDefaultInstance()).rules(true).build();

    private final KvStore store = KvStores.open("memory:");
    private final List<ConfigRoot> roots = new ArrayList<>();

    @AfterEach
    void close() {
        roots.forEach(ConfigRoot::close);
        store.close();
    }

    private ConfigRoot open(Schema schema) {
        roots.add(ConfigRoot.builder(store, schema)
                .open(Estate.newBuilder()
                        .addSites(Site.newBuilder().setName("north").addPorts(port("a", "1")))
                        .addSites(Site.newBuilder().setName("south").addPorts(port("far", "9")))
                        .build()));
        return roots.getLast();
    }

    private static Port port(String name, String address) {
        return Port.newBuilder().setName(name).setAddress(address).build();
    }

    private static Optional<String> owner(ConfigView view, String address) {
        return view.findBy(PORTS, "address", address).map(Port::getName);
    }

    @Test
    void eachViewFindsTheNodeOfItsOwnStateAndContainer() {
        ConfigRoot root = open(RULED);
        ConfigSnapshot first = root.head();

        root.transactVoid(tx -> {
            tx.update(PORTS.child("a"), port("a", "2"));
            assertThat(owner(tx, "1")).isEmpty();
            tx.add(PORTS, port("b", "1"));
            assertThat(owner(root, "1")).contains("b");
        });

        assertThat(owner(root, "1")).contains("b");
        assertThat(owner(root, "2")).contains("a");
        assertThat(owner(root, "9")).isEmpty();
        assertThat(owner(first, "1")).contains("a");
        assertThat(owner(first, "2")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3"})
    void aLookupIsAReadOfItsValueAlone(String taken) {
        ConfigRoot root = open(RULED);
        ConfigRoot other = open(RULED);
        List<Optional<String>> seen = new ArrayList<>();

        root.transactVoid(tx -> {
            seen.add(owner(tx, "2"));
            tx.setField("/sites/south/ports/far", "note", "owner: " + seen.getLast());
            other.put(PORTS.child("b"), port("b", taken));
        });

        assertThat(seen)
                .isEqualTo(taken.equals("2") ? List.of(Optional.empty(), Optional.of("b")) : List.of(Optional.empty()));
    }

    @Test
    void aFieldThatIsNotUniqueOrAValueOfAnotherTypeIsRefused() {
        ConfigRoot root = open(RULED);

        assertThatThrownBy(() -> root.findBy(PORTS, "note", "x")).hasMessageContainingAll("note", "unique");
        assertThatThrownBy(() -> root.findBy(PORTS, "adress", "1")).hasMessageContaining("adress");
        assertThatThrownBy(() -> root.findBy(PORTS, "address", 1)).isInstanceOf(TypeMismatchException.class);
    }

    @Test
    void aRuleOfTheProgramBindsItsWritesBeforeItIsStored() {
        ConfigRoot older =
                open(Schema.builder(Estate.getDefaultInstance()).rules(false).build());
        ConfigRoot newer = open(RULED);

        assertThatThrownBy(() -> newer.add(PORTS, port("b", "1"))).isInstanceOf(RuleViolationException.class);
        assertThatThrownBy(() -> newer.setField(PORTS.child("a"), "speed", 101))
                .isInstanceOf(RuleViolationException.class);
        newer.add(PORTS, port("b", "2"));
        assertThat(owner(newer, "2")).contains("b");

        older.add(PORTS, port("c", "1"));
        newer.update(PORTS.child("b"), port("b", "3"));
        assertThat(owner(newer, "3")).contains("b");
    }
}
