package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.RuleViolationException;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.layered.Defaults;
import io.revtree.layered.Group;
import io.revtree.layered.Host;
import io.revtree.layered.Link;
import io.revtree.layered.Net;
import io.revtree.layered.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class LayerRulesTest extends LayeredNets {

    private static List<Violation> violations(ConfigRoot root, Consumer<ConfigTransaction> edit) {
        return root.prepare(edit).preview().violations();
    }

    @Test
    void anEditOfALayerIsRefusedForTheHeirsThatItBreaks() {
        assertThat(violations(net(schema()), edit -> edit.setField("/groups/core", "mtu", 9999)))
                .singleElement()
                .satisfies(broken -> {
                    assertThat(broken.toString())
                            .startsWith(host("core") + " mtu = 9999")
                            .contains("; inherited from /groups/core");
                    assertThat(broken.related()).contains("/groups/core");
                });
    }

    @Test
    void theViolationOfAnOwnValueTellsOfNoLayer() {
        assertThat(violations(net(schema()), edit -> edit.setField(host("core"), "mtu", 9999)))
                .singleElement()
                .satisfies(broken -> {
                    assertThat(broken.message()).doesNotContain("inherited");
                    assertThat(broken.related()).isEmpty();
                });
    }

    @Test
    void aLayerCanGiveARequiredValueAndCannotTakeItAway() {
        ConfigRoot root = net(schema());
        root.add(host("bare") + "/links", Link.getDefaultInstance());

        assertThatThrownBy(() -> root.setField("/defaults", "mtu", null))
                .hasMessageContainingAll(host("bare") + "/links/0 mtu", "no longer inherited from /defaults");
    }

    @Test
    void anOldViolationOfAnHeirStopsNoOtherEditOfItsLayer() {
        ConfigRoot root = net(schema());
        root.with(CommitOptions.standard().ignoreRules()).setField("/groups/core", "mtu", 9999);

        root.setField("/groups/core", "ntp.server", "other");

        List<Violation> all = new ArrayList<>();
        root.head().checkRules(all::add);
        assertThat(all).extracting(Violation::path).containsExactly(host("core"));
    }

    @Test
    void theRulesOfAnHeirJudgeASecretBeforeItsLayerSealsIt() {
        assertThat(violations(net(sealed()), edit -> edit.setField("/groups/core", "password", "tiny")))
                .singleElement()
                .asString()
                .contains("/groups/core password", "min_len")
                .doesNotContain("tiny");
    }

    @Test
    void aCircleIsAViolation() {
        assertThatThrownBy(() -> net(schema()).setField("/groups/base", "parents[+]", "core"))
                .hasMessageContaining("/groups/base > /groups/core > /groups/base");
    }

    @Test
    void aNodeHasAtMostAHundredLayers() {
        ConfigRoot root = net(schema());
        var _ = root.prepare(edit -> IntStream.range(0, 98).forEach(i -> {
                    edit.add("/groups", Group.newBuilder().setName("g" + i).build());
                    edit.setField(host("bare"), "groups[+]", "g" + i);
                }))
                .submit();

        assertThatThrownBy(() -> root.setField("/groups/g0", "parents[+]", "unused"))
                .hasMessageContaining(host("bare") + ": has more than 100 layers");
    }

    @Test
    void aFixedLayerCannotBeRemovedAndNeedsNoRules() {
        ConfigRoot root = net(edited("serial", DescriptorProto.Builder::removeField, Host.getDescriptor())
                .rules(false)
                .inherits(HOST, "/groups/unused")
                .inherits("layered.Group", "/groups/unused"));

        assertThat(root.head().schema().hasRules()).isFalse();
        assertThatThrownBy(() -> root.remove("/groups/unused"))
                .hasMessageContaining("inherits from /groups/unused, which would not exist");
    }

    static Stream<Arguments> unfitSchemas() {
        return Stream.of(
                Arguments.of(
                        schema().secret("layered.Group.fixed"),
                        "layered.Host.fixed would inherit from layered.Group.fixed, but only one is a secret"),
                Arguments.of(schema().refersTo(HOST + ".vlan", ""), "do not refer to the same container"),
                Arguments.of(
                        schema().unique(HOST + ".serial", false),
                        "layered.Host.serial: an inherited scalar must distinguish 0"),
                Arguments.of(
                        edited("note", (type, i) -> type.getFieldBuilder(i).setName("ports"), Place.getDescriptor()),
                        "types are repeated uint32 and string"),
                Arguments.of(schema().rules(false), "its layer 'groups' refers to no container"),
                Arguments.of(schema().inherits(HOST, "/groups"), "is not the path of a node"),
                Arguments.of(schema().inherits(HOST, "/vlans/x"), "'x' is not a key of vlans"),
                Arguments.of(schema().inherits(HOST, "role"), "is not one of its fields"),
                Arguments.of(schema().inherits("layered.Net", ".."), "leads above the root"),
                Arguments.of(schema().inherits("layered.Ntp", ".."), "only nodes inherit"),
                Arguments.of(schema().inheritDeep("layered.Place", true), "but no layers"));
    }

    @ParameterizedTest
    @MethodSource("unfitSchemas")
    void anUnfitSchemaIsRefused(Schema.Builder schema, String problem) {
        ConfigRoot root = net(schema());

        assertThatThrownBy(() -> upgrade(root, schema))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContaining(problem);
    }

    @Test
    void anyTextOfLayersIsTakenOrRefusedClearly() {
        List<String> pieces = List.of(
                "/",
                ",",
                "..",
                ".",
                "groups",
                "defaults",
                "places",
                "hosts",
                "links",
                "labels",
                "vlan",
                "*",
                "%",
                " ",
                "0",
                "/groups/");
        Random random = new Random(1);
        for (int i = 0; i < 60; i++) {
            String layers = random.ints(1 + random.nextInt(4), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            try (ConfigRoot root = ConfigRoot.builder(
                            newStore(), schema().inherits(HOST, layers).build())
                    .create(parse(Net.class, NET))) {
                assertThat(effective(root, "bare").getName()).as(layers).isEqualTo("bare");
            } catch (InvalidSchemaException | RuleViolationException e) {
                assertThat(e.getMessage()).as(layers).contains("layer");
            }
        }
    }

    @Test
    void aChangeOfTheSchemaListsThePairsThatItMakesAndBreaks() {
        Schema renamed = edited("dns", (type, i) -> type.getFieldBuilder(i).setName("resolvers"), Place.getDescriptor())
                .build();

        assertThat(schema().build().changesTo(renamed))
                .contains("- inheritance of layered.Host from layered.Place: dns");
        assertThat(renamed.changesTo(schema().build()))
                .contains("+ inheritance of layered.Host from layered.Place: dns");
    }

    @Test
    void anOrdinaryCommitOfANewerProgramBreaksNoPair() {
        ConfigRoot root = net(schema());
        Schema newer = edited(
                        "dns",
                        (type, i) -> type.addField(type.getField(i).toBuilder()
                                        .setName("more")
                                        .setNumber(99))
                                .getFieldBuilder(i)
                                .setName("resolvers"),
                        Defaults.getDescriptor())
                .build();

        assertThatThrownBy(() -> open(newer).setField("/defaults", "mtu", 1))
                .hasMessageContaining("inheritance of layered.Host from layered.Defaults: dns");
        assertThat(root.refresh().effective().get(host("bare"), Host.class).getDnsList())
                .hasSize(2);
    }

    @Test
    void aNumberCanNameALayer() {
        ConfigRoot root = net(schema().inherits(HOST, "vlan"));
        root.setField(host("bare"), "vlan", 7);

        assertThat(Objects.requireNonNull(Bridge.CORE.heritage(root.head().effective(), host("bare")))
                        .layers())
                .containsExactly("/vlans/7");
    }

    @Test
    void layersFollowTheRenamingOfTheirFields() {
        ConfigRoot root = net(schema());

        upgrade(
                root,
                edited(
                        "groups",
                        (type, i) -> type.clearOptions().getFieldBuilder(i).setName("teams"),
                        Host.getDescriptor()));

        assertThat(root.head().schema().layers()).containsEntry(HOST, List.of("/defaults", "teams", ".."));
        assertThat(effective(root, "core").getMtu()).isEqualTo(9000);
    }
}
