package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import io.revtree.ConfigRoot;
import io.revtree.InvalidPathException;
import io.revtree.Migration;
import io.revtree.Rounds;
import io.revtree.layered.Group;
import io.revtree.layered.Host;
import io.revtree.layered.Net;
import io.revtree.layered.Place;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Roll-outs with a canary for each kind of host. */
class CanaryKindsTest extends LayeredNets {

    private static final int BAD_MTU = 666;

    private static Reconciler.Builder<Host> hosts(ConfigRoot root) {
        return Reconciler.builder(root, "push", HOSTS, Host.class).timeout(HANG);
    }

    private static void settle(ConfigRoot root) {
        await(() -> status(root).hasArrived() && rollouts(root).open().isEmpty());
    }

    /** Returns forty hosts, each in up to three of eight groups, of which the first are the largest. */
    private static Net overlappingGroups(Random random) {
        Net.Builder net = Net.newBuilder();
        net.getDefaultsBuilder().setMtu(1500);
        IntStream.range(0, 8).forEach(group -> net.addGroups(Group.newBuilder().setName("g" + group)));
        Place.Builder place = net.addPlacesBuilder().setName("a");
        for (int i = 0; i < 40; i++) {
            Host.Builder host = place.addHostsBuilder().setName("h" + i);
            IntStream.generate(() -> random.nextInt(1 + random.nextInt(8)))
                    .limit(random.nextInt(4))
                    .distinct()
                    .forEach(group -> host.addGroups("g" + group));
            if (random.nextInt(8) == 0) {
                host.setMtu(9000);
            }
        }
        return net.build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,100%", "1,10%,100%"})
    void aBadDefaultThatOneGroupUsesReachesOneHostOfThatGroup(String sizes) {
        for (int seed = 1; seed <= Rounds.of(24); seed++) {
            Random random = new Random(seed * 0x9E3779B97F4A7C15L);
            Net net = overlappingGroups(random);
            List<String> memberships = net.getPlaces(0).getHostsList().stream()
                    .filter(host -> !host.hasMtu())
                    .flatMap(host -> host.getGroupsList().stream())
                    .distinct()
                    .toList();
            String user = memberships.get(random.nextInt(memberships.size()));
            boolean refuses = random.nextBoolean();
            Set<String> harmed = ConcurrentHashMap.newKeySet();
            Set<String> ill = ConcurrentHashMap.newKeySet();
            ConfigRoot root = closing(ConfigRoot.create(newStore(), net));
            Reconciler push = closing(hosts(root)
                    .waves(sizes)
                    .canaryPer("groups")
                    .tolerate(random.nextInt(3))
                    .check(paths -> assertThat(paths).noneMatch(ill::contains))
                    .start(target -> {
                        ill.remove(target.path());
                        if (target.wanted().getMtu() == BAD_MTU
                                && target.wanted().getGroupsList().contains(user)) {
                            harmed.add(target.path());
                            if (refuses) {
                                throw new PermanentFailure("unfit");
                            }
                            ill.add(target.path());
                        }
                    }));
            settle(root);

            root.setField("/defaults", "mtu", BAD_MTU);
            await(() -> !harmed.isEmpty()
                    && (rollouts(root).halted() != null || rollouts(root).open().isEmpty()));
            root.revert("main");
            settle(root);

            assertThat(harmed).as("the harmed hosts of the seed %d", seed).hasSize(1);
            push.close();
        }
    }

    /** The hosts are bare, core, own and far. The last three inherit the VLAN and the ports of their group. */
    @ParameterizedTest
    @CsvSource({
        "groups, 1 2 4",
        "vlan, 1 2 4",
        "ports, 1 2 4",
        "vars.roles, 1 2 4",
        "labels[b], 1 4",
        "name, 1 4",
        "dns, 1 4"
    })
    void eachEffectiveValueOrElementIsAKind(String field, String checkedHosts) {
        ConfigRoot root = net(schema());
        root.put(
                "/groups/core",
                root.head().get("/groups/core", Group.class).toBuilder()
                        .mergeFrom(parse(Group.class, """
                        vars { fields { key: "roles" value { list_value { values { string_value: "db" } values { number_value: 2 } } } } }
                        """))
                        .build());
        List<String> checks = new CopyOnWriteArrayList<>();
        closing(hosts(root)
                .waves("1")
                .canaryPer(field)
                .check(paths -> checks.add(Integer.toString(paths.size())))
                .start(target -> {}));
        settle(root);
        checks.clear();

        root.setField("/defaults", "dns", List.of("d3", "d4"));
        settle(root);

        assertThat(String.join(" ", checks)).isEqualTo(checkedHosts);
        assertThat(rollouts(root).policy()).contains("--canary-per", field);
    }

    @Test
    void theOptionHoldsForAChangeThatIsUnderWay() {
        ConfigRoot root = net(schema());
        Reconciler first = closing(hosts(root).waves("1").start(target -> {}));
        settle(root);
        first.close();
        Reconciler soaking = closing(hosts(root).waves("1").soak(HANG).start(target -> {}));
        root.setField("/defaults", "dns", List.of("d3", "d4"));
        await(() -> status(root).applied() == 1 && rollouts(root).held() == 3);
        soaking.close();

        List<List<String>> checks = new CopyOnWriteArrayList<>();
        closing(hosts(root).waves("1").canaryPer("groups").check(checks::add).start(target -> {}));
        settle(root);

        assertThat(checks).map(List::size).containsExactly(1, 2, 4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"password", "labels", "ntp", "links", "grups"})
    void aFieldThatCannotServeIsRefused(String field) {
        ConfigRoot root = net(sealed());

        assertThatThrownBy(() -> hosts(root).waves("1").canaryPer(field).start(target -> {}))
                .isInstanceOf(InvalidPathException.class);
        assertThatThrownBy(() -> hosts(root).canaryPer("groups").start(target -> {}))
                .hasMessageContaining("need waves");
        assertThat(root.reconcilers().list()).isEmpty();
    }

    @Test
    void noWaveOpensWhileTheFieldIsASecret() {
        ConfigRoot root = net(schema());
        List<String> called = new CopyOnWriteArrayList<>();
        Reconciler push =
                closing(hosts(root).waves("1").canaryPer("password").start(target -> called.add(name(target))));
        settle(root);
        called.clear();

        upgrade(root, sealed());
        root.setField("/defaults", "dns", List.of("d3", "d4"));
        await(() -> rollouts(root).halted() != null && rollouts(root).held() == 4);

        assertThat(rollouts(root).halted()).contains("--canary-per cannot", "not a secret");
        assertThat(called).isEmpty();
        push.close();
        closing(hosts(root).waves("1").canaryPer("groups").start(target -> {}));
        settle(root);
        assertThat(rollouts(root).halted()).isNull();
    }

    @Test
    void noWaveOpensAfterAMigrationHasDroppedTheField() {
        ConfigRoot program = net(schema());
        Reconciler push = closing(hosts(program).waves("1").canaryPer("serial").start(target -> {}));
        settle(program);
        push.close();
        ConfigRoot root = closing(ConfigRoot.builder(store).load());
        root.reconcilers().pause("push", "admin");

        root.migrate(Migration.to(edited("serial", DescriptorProto.Builder::removeField, Host.getDescriptor())
                        .build())
                .drop(HOST + ".serial"));

        assertThat(rollouts(root).halted()).contains("--canary-per cannot", "serial");
    }
}
