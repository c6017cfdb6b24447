package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import io.revtree.ConfigChange;
import io.revtree.ConfigRoot;
import io.revtree.Migration;
import io.revtree.Region;
import io.revtree.Schema;
import io.revtree.layered.Group;
import io.revtree.layered.Host;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class InheritingTargetsTest extends LayeredNets {

    private record Input(@Nullable Host wanted, @Nullable Host applied) {}

    private final Map<String, Input> inputs = new ConcurrentHashMap<>();

    private Reconciler drive(ConfigRoot root, UnaryOperator<Reconciler.Builder<Host>> options) {
        return closing(options.apply(
                        Reconciler.builder(root, "push", HOSTS, Host.class).timeout(HANG))
                .start(target -> {
                    inputs.put(name(target), new Input(target.isRemoved() ? null : target.wanted(), target.applied()));
                    if (!target.isRemoved() && target.wanted().getMtu() == 666) {
                        throw new PermanentFailure("unfit");
                    }
                }));
    }

    private ConfigRoot driven(Schema.Builder schema) {
        ConfigRoot root = net(schema);
        drive(root, options -> options);
        assertThat(called(root)).hasSize(4);
        return root;
    }

    private Map<String, Input> called(ConfigRoot root) {
        await(() -> status(root).hasArrived());
        Map<String, Input> taken = Map.copyOf(inputs);
        inputs.clear();
        return taken;
    }

    /** Returns a tree whose targets are applied, and whose reconciler has stopped. */
    private ConfigRoot stopped(Schema.Builder schema) {
        ConfigRoot root = net(schema);
        Reconciler running = drive(root, options -> options);
        assertThat(called(root)).hasSize(4);
        running.close();
        return root;
    }

    private static List<String> due(ConfigRoot root) {
        return root.reconcilers().targets("push", TargetQuery.PENDING).stream()
                .map(TargetStatus::path)
                .toList();
    }

    @Test
    void aChangeOfALayerCallsTheHostsWhoseValuesChange() {
        ConfigRoot root = driven(schema());

        commitReaching(1, root, branch -> branch.prepare(edit -> edit.setField("/groups/core", "mtu", 8000)));
        assertThat(called(root))
                .containsOnlyKeys("core")
                .extractingByKey("core")
                .extracting(Input::wanted)
                .isEqualTo(effective(root, "core"));
        commitReaching(2, root, branch -> branch.prepare(edit -> edit.setField("/groups/base", "dhcp", false)));
        assertThat(called(root)).containsOnlyKeys("core", "far");
    }

    @Test
    void movingAValueIntoALayerCallsNobody() {
        ConfigRoot root = driven(schema());

        root.setField(host("core"), "ports", List.of(1, 2));
        root.setField("/places/a", "dns", List.of("d1", "d2"));
        root.setField(host("core"), "ports", null);

        assertThat(called(root)).isEmpty();
    }

    @Test
    void theCanaryIsAHostThatGetsTheValue() {
        ConfigRoot root = net(schema());
        root.setField(host("bare"), "mtu", 1500);
        root.setField("/groups/core", "mtu", null);
        root.setField("/groups/base", "mtu", null);
        root.setField("/places/b", "mtu", null);
        drive(root, options -> options.waves("1,100%"));
        assertThat(called(root)).hasSize(4);
        await(() -> rollouts(root).open().isEmpty());

        root.setField("/defaults", "mtu", 666);
        await(() -> !root.reconcilers().halted().isEmpty());

        assertThat(inputs).containsOnlyKeys("core");
        root.revert("main");
        assertThat(called(root)).containsOnlyKeys("core");
    }

    @Test
    void theAppliedStateHasTheSecretOfALayerThatIsGone() {
        ConfigRoot root = stopped(sealed());
        var _ = root.prepare(edit -> {
                    edit.remove("/places/b");
                    Stream.of("core", "own").forEach(name -> edit.setField(host(name), "groups", null));
                    edit.remove("/groups/core");
                })
                .submit();
        upgrade(root, sealed().sealWith(keys().withNewKey().publicKey()));

        drive(root, options -> options);

        assertThat(called(root))
                .containsOnlyKeys("core", "far", "own")
                .extractingByKeys("core", "far")
                .map(input -> Objects.requireNonNull(input.applied).getPassword())
                .containsOnly("of-core");
    }

    @Test
    void markingAndRekeyingCallNobody() {
        ConfigRoot root = driven(schema());

        upgrade(root, sealed());
        assertThat(called(root)).isEmpty();
        upgrade(root, sealed().sealWith(keys().withNewKey().publicKey()));
        assertThat(called(root)).isEmpty();
        assertThat(own(root, Region.ALL, "main").targets()).isZero();
    }

    @Test
    void newLayersCallTheirHeirsAlsoIfTheSameCommitSealsSecrets() {
        ConfigRoot root = driven(schema().inherits(HOST, "/defaults", "groups"));

        upgrade(root, sealed());

        assertThat(called(root)).containsOnlyKeys("far");
        assertThat(own(root, Region.ALL, "main").targets()).isEqualTo(1);
        assertThat(root.diff("main~1", "main").effective().changes(HOSTS))
                .anyMatch(change -> change.changedFieldPaths().contains("mtu"));
    }

    @Test
    void theEndOfInheritanceCallsTheHeirs() {
        ConfigRoot root = driven(sealed());

        upgrade(root, sealed().inherits(HOST).inherits("layered.Group").inherits("layered.Link"));

        assertThat(called(root)).hasSize(4).extractingByKey("bare").satisfies(input -> {
            assertThat(input.wanted).isEqualTo(parse(Host.class, "name: 'bare'"));
            assertThat(Objects.requireNonNull(input.applied).getPassword()).isEqualTo("of-defaults");
        });
    }

    @Test
    void aMigrationMakesDueOnlyTheHeirsWhoseValuesItChanges() {
        stopped(schema()).close();
        ConfigRoot root = closing(ConfigRoot.builder(store).load());
        Migration dropping = Migration.to(edited("ports", DescriptorProto.Builder::removeField, Group.getDescriptor())
                        .build())
                .drop("layered.Group.ports");
        assertThatThrownBy(() -> root.migrate(dropping)).hasMessageContaining("revtree pause push");
        root.reconcilers().pause("push", "admin");

        root.migrate(Migration.to(edited(
                        "mtu",
                        (type, i) -> type.getFieldBuilder(i).setNumber(77),
                        Group.getDescriptor(),
                        Host.getDescriptor())
                .build()));
        assertThat(due(root)).isEmpty();
        assertThat(own(root, Region.ALL, "main").targets()).isZero();

        root.migrate(Migration.to(root.head().schema()).map("layered.Group.mtu", "9000", "9001"));
        assertThat(due(root)).containsExactly(host("core"));
        assertThat(own(root, Region.ALL, "main").targets()).isEqualTo(1);
        root.setField("/defaults", "mtu", 1);
        assertThat(root.diff("main~3", "main").effective().changes(HOSTS))
                .extracting(ConfigChange::path)
                .containsExactly(host("bare"));
    }

    @Test
    void aDriverReadsEffectiveNodesAndFollowsInheritedReferences() {
        ConfigRoot root = net(schema());
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        closing(Reconciler.builder(root, "push", "/places/b/hosts/*", Host.class)
                .start(target -> seen.add(target.references() + " "
                        + target.view().get(host("bare"), Host.class).getMtu())));
        await(() -> status(root).hasArrived());

        root.setField("/defaults", "mtu", 1501);
        await(() -> status(root).hasArrived());

        assertThat(seen).containsExactly("[/groups/core, /vlans/7] 1500", "[/groups/core, /vlans/7] 1501");
    }

    @Test
    void aMovedHeirKeepsItsDevice() {
        ConfigRoot root = net(sealed());
        Set<String> sources = ConcurrentHashMap.newKeySet();
        closing(Reconciler.builder(root, "push", HOSTS, Host.class)
                .start(target -> Stream.ofNullable(target.movedFrom()).forEach(sources::add)));
        await(() -> status(root).hasArrived());

        root.move(host("core"), host("spine"));
        await(() -> status(root).hasArrived());

        assertThat(sources).containsExactly(host("core"));
    }
}
