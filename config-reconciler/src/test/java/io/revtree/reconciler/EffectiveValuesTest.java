package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import io.revtree.ChangeId;
import io.revtree.ConfigDiff;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigSnapshot.LeafOrigin;
import io.revtree.FieldPath;
import io.revtree.Region;
import io.revtree.RuleViolationException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.Heirs;
import io.revtree.internal.bridge.Heritage;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.layered.Group;
import io.revtree.layered.Host;
import io.revtree.layered.Net;
import io.revtree.layered.Ntp;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class EffectiveValuesTest extends LayeredNets {

    @Test
    void theStrongestLayerGivesAllOfAFieldOrOneof() {
        ConfigRoot root = net(schema());

        assertThat(effective(root, "own")).isEqualTo(parse(Host.class, """
                name: "own" groups: "core" mtu: 0 enabled: false password: "of-host" fixed: "10.0.0.1" labels { key: "b" value: "own" }
                dns: "d1" dns: "d2" ntp { server: "core" } vlan: 7 ports: 1 ports: 2
                """));
        assertThat(root.head().effective().find(HOSTS).map(node -> ((Host) node.message()).getMtu()))
                .containsExactly(1500, 9000, 0, 1400);
        assertThat(root.get(host("core"), Host.class).hasMtu()).isFalse();
    }

    @Test
    void deepInheritanceMergesMessagesAndMapsButNoListsAndDurations() {
        ConfigRoot root = net(schema().inheritDeep(HOST, true));
        root.setField("/defaults", "ntp", parse(Ntp.class, "burst: true interval { seconds: 5 }"));
        root.put(
                host("own"),
                parse(
                        Host.class,
                        "name: 'own' groups: 'core' dns: 'd3' ntp { interval { nanos: 1000 } } labels { key: 'b' value: '' }"));

        Host own = effective(root, "own");

        assertThat(own.getNtp()).isEqualTo(parse(Ntp.class, "server: 'core' burst: true interval { nanos: 1000 }"));
        assertThat(own.getLabelsMap()).isEqualTo(Map.of("a", "base", "b", ""));
        assertThat(own.getDnsList()).containsExactly("d3");
    }

    @Test
    void uniqueValuesAreNotInheritedAtAnyDepth() {
        ConfigRoot root = net(schema().unique("layered.Ntp.source"));
        root.setField("/groups/core", "ntp", parse(Ntp.class, "source: 'lo0'"));

        assertThat(effective(root, "far").getSerial()).isEmpty();
        assertThat(effective(root, "far").getNtp()).isEqualTo(Ntp.getDefaultInstance());
        assertThat(root.head().effective().blame(host("far"), FieldPath.parse("ntp")))
                .extracting(LeafOrigin::layer)
                .containsExactly("/groups/core");
    }

    @Test
    void aProgramThatLacksTheLayersStillGetsTheirValues() {
        net(schema());
        ConfigRoot older = open(edited("defaults", DescriptorProto.Builder::removeField, Net.getDescriptor())
                .build());

        assertThat(older.head().effective().getField(host("bare"), "mtu").value())
                .isEqualTo(1500);
        assertThat(older.head().effective().blame(host("bare"), FieldPath.parse("mtu")))
                .extracting(LeafOrigin::layer)
                .containsExactly("/defaults");
    }

    @Test
    void blameNamesTheLayerAndTheCommitOfEachValue() {
        ConfigRoot root = net(schema().inheritDeep(HOST, true));
        root.setField("/groups/core", "ntp.server", "new");
        root.setField(host("own"), "ntp.source", "lo0");
        ConfigSnapshot state = root.head().effective();

        assertThat(state.blame(host("own"), FieldPath.parse("ntp")))
                .map(leaf ->
                        leaf.field() + " " + leaf.layer() + " " + leaf.commit().sequence())
                .containsExactly("ntp.server /groups/core 1", "ntp.burst /defaults 0", "ntp.source null 2");
        assertThat(state.blame(host("own")))
                .containsKeys("dns", "labels", "ntp.burst")
                .doesNotContainKey("dhcp")
                .containsEntry("ntp.server", root.at("main~1").commit());
    }

    @Test
    void aLayerKnowsWhoInheritsAndWhoOverrides() {
        ConfigSnapshot state = net(schema()).head().effective();

        assertThat(Objects.requireNonNull(Bridge.CORE.heirs(state, "/groups/core"))
                        .values())
                .contains(new Heirs.Use(
                        "mtu",
                        "/mtu",
                        new Heirs.Some(1, List.of(host("core"))),
                        new Heirs.Some(2, List.of(host("own"), host("far")))));
        assertThat(Bridge.CORE.heirs(state, "/groups/unused")).isNull();
        Heritage own = Objects.requireNonNull(Bridge.CORE.heritage(state, host("own")));
        assertThat(own.layers()).containsExactly("/defaults", "/groups/base", "/groups/core", "/places/a");
        assertThat(own.values())
                .contains(
                        new Heritage.Offered("dhcp", "/dhcp", "true", "/groups/base", true),
                        new Heritage.Offered("vlan", "/vlan", "7", "/groups/core", false));
    }

    @Test
    void aReadThatNeedsAHiddenLayerIsRefused() {
        ConfigRoot root = net(schema());
        root.setField("/defaults", "mtu", 1501);
        Region region = root.head().region(List.of("/places/**", "/defaults"));
        ConfigSnapshot state = root.head().effective().within(region);
        ConfigDiff diff = root.diff("main~1", "main").within(region).effective();

        assertThat(state.get(host("bare"), Host.class).getMtu()).isEqualTo(1501);
        assertThat(diff.changesWithin(host("bare"), 5)).hasSize(1);
        for (ThrowingCallable read : List.<ThrowingCallable>of(
                () -> state.get(host("core")),
                () -> state.getDeep("/"),
                () -> state.list("/places/a/hosts"),
                () -> assertThat(state.find(HOSTS).toList()).isEmpty(),
                () -> state.revision(host("core"), 0),
                state::revision,
                () -> state.blame(host("core")),
                diff::changes)) {
            assertThatThrownBy(read)
                    .hasMessageContaining("read /groups/core, from which /places/a/hosts/core inherits");
        }
    }

    @Test
    void anInheritedSecretIsRevealedOnlyWithItsLayer() {
        ConfigSnapshot head = net(sealed()).head();
        ConfigSnapshot limited =
                head.effective().revealed(head.region(List.of("/places/**", "/defaults")), spoiled -> {});

        assertThat(head.effective().get(host("core"), Host.class).getPassword())
                .isEqualTo(head.get("/groups/core", Group.class).getPassword());
        assertThat(head.revealed().effective().get(host("core"), Host.class).getPassword())
                .isEqualTo("of-core");
        assertThat(limited.get(host("bare"), Host.class).getPassword()).isEqualTo("of-defaults");
        assertThat(limited.get(host("own"), Host.class).getPassword()).isEqualTo("of-host");
        assertThatThrownBy(() -> limited.get(host("core"))).hasMessageContaining("reveal the secrets of /groups/core");
    }

    @Test
    void noSecretFieldCanHoldATextThatNamesAnotherNode() {
        ConfigRoot root = net(sealed());
        String inherited = root.head()
                .effective()
                .revealed(Region.NONE, spoiled -> {})
                .get(host("core"), Host.class)
                .getPassword();
        assertThat(inherited).startsWith(SealedText.PREFIX + "from:");

        assertThatThrownBy(() -> root.setField(host("bare"), "password", inherited))
                .isInstanceOf(RuleViolationException.class);
        root.setField("/places/a", "note", inherited);
        assertThatThrownBy(() -> upgrade(root, sealed().secret("layered.Place.note")))
                .hasMessageContaining("/places/a note");
    }

    @Test
    void theIdOfAChangeCoversItsEffectOnHeirsAndNothingElse() {
        ConfigRoot root = net(schema());
        Supplier<ChangeId> id =
                () -> Objects.requireNonNull(root.prepare(edit -> edit.setField("/groups/core", "mtu", 8000))
                        .preview()
                        .changeId());
        ChangeId approved = id.get();

        root.setField(host("core"), "enabled", false);
        assertThat(id.get()).isEqualTo(approved);
        root.setField(host("bare"), "groups[+]", "core");
        assertThat(id.get()).isNotEqualTo(approved);
    }
}
