package io.revtree.server;

import static io.revtree.server.SiteFleet.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.InvalidPathException;
import io.revtree.internal.bridge.Fleet;
import io.revtree.internal.bridge.Fleet.FleetTarget;
import io.revtree.internal.bridge.Fleet.State;
import io.revtree.internal.bridge.Fleet.StateCounts;
import io.revtree.internal.bridge.FleetQuery;
import io.revtree.reconciler.Reconciler;
import io.revtree.service.Proposal;
import io.revtree.service.TreeService;
import io.revtree.service.access.Access;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Audit;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Protection;
import io.revtree.service.root.RootService;
import io.revtree.store.KvStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service groups and counts the targets that a caller may read, and finds the proposals that wait for that caller. */
class FleetTest {

    private static final List<String> AACHEN = List.of("/sites/aachen/**");
    private static final Grant APPROVER = new Grant(List.of("/**"), List.of(), List.of(), AACHEN, Grant.ALL_BRANCHES);
    private static final Map<String, Grant> GRANTS = Map.of(
            "all",
            Grant.reading("/**"),
            "team",
            Grant.reading("/sites/aachen/**", "/roles/edge"),
            "writer",
            new Grant(List.of("/**"), AACHEN, List.of(), AACHEN, Grant.ALL_BRANCHES),
            "first",
            APPROVER,
            "second",
            APPROVER);

    private final KvStore store = ServedNetwork.memory();
    private final List<Runnable> closers = new ArrayList<>(List.of(store::close));

    @AfterEach
    void close() {
        closers.forEach(Runnable::run);
    }

    private ConfigRoot create(int... hosts) {
        ConfigRoot root = SiteFleet.create(store, hosts);
        closers.add(0, root::close);
        return root;
    }

    private ConfigRoot reconciled(int... hosts) {
        ConfigRoot root = create(hosts);
        closers.add(0, SiteFleet.start(root)::close);
        return root;
    }

    private static TreeService as(ConfigRoot root, String name) {
        AccessPolicy policy = new AccessPolicy() {
            @Override
            public List<Grant> grants(Identity caller) {
                return List.of(Objects.requireNonNull(GRANTS.get(caller.name())));
            }

            @Override
            public List<Protection> protections() {
                return List.of(new Protection("main", AACHEN, 2));
            }
        };
        return new RootService(root, false)
                .as(new Access(root, () -> policy, caller -> caller)
                        .permit(new Identity(name, Identity.Ceiling.WRITE), Audit.NONE));
    }

    private static Fleet fleet(ConfigRoot root, String caller, @Nullable String by) {
        return as(root, caller).fleet(new FleetQuery("main", by, null, 0));
    }

    private static List<String> sizes(Fleet fleet) {
        return fleet.groups().stream()
                .map(group -> group.id() + " " + group.targets().size())
                .toList();
    }

    @Test
    void troubledGroupsComeFirstAndTheAnswerFollowsTheTree() {
        ConfigRoot root = reconciled(10, 3);
        assertThat(sizes(fleet(root, "all", null)))
                .containsExactly("=/sites/aachen/hosts 10", "=/sites/bologna/hosts 3");
        assertThat(sizes(fleet(root, "all", "vlan"))).containsExactly("unset 13");

        SiteFleet.fail(root, path(1, 2));
        root.reconcilers().pause("push", "Anna");
        root.remove(path(0, 1));
        root.setField(path(0, 2), "vlan", 10);
        root.setField(path(0, 3), "vlan", 9);

        Fleet fleet = fleet(root, "all", null);
        assertThat(sizes(fleet)).containsExactly("=/sites/bologna/hosts 3", "=/sites/aachen/hosts 10");
        assertThat(fleet.counts()).isEqualTo(new StateCounts(1, 0, 0, 3, 0, 9));
        assertThat(fleet.groups().get(1).targets()).contains(new FleetTarget(path(0, 1), State.DUE));
        assertThat(fleet.fields()).containsExactly("role", "firmware", "vlan");
        assertThat(sizes(fleet(root, "all", "vlan"))).containsExactly("=4010 1", "=9 1", "=10 1", "unset 10");
        assertThat(as(root, "all").fleet(new FleetQuery("lab", null, null, 0))).isEqualTo(Fleet.EMPTY);
    }

    @Test
    void aTeamSeesOnlyItsTargetsAndNoValueOfAHiddenLayer() {
        ConfigRoot root = reconciled(10, 3);
        SiteFleet.fail(root, path(1, 2));

        assertThat(sizes(fleet(root, "all", "firmware"))).containsExactly("=24.10 12", "=25.12 1");
        assertThat(sizes(fleet(root, "team", "firmware"))).containsExactly("=24.10 9", "hidden 1");
        assertThat(sizes(fleet(root, "team", "role"))).containsExactly("=core 1", "=edge 9");
        assertThat(fleet(root, "team", null).counts()).isEqualTo(new StateCounts(0, 0, 0, 0, 0, 10));
        assertThat(as(root, "team")
                        .fleet(new FleetQuery("main", null, "=/sites/bologna/hosts", 0))
                        .groups())
                .isEmpty();
    }

    @Test
    void aPathOfSeveralReconcilersCountsOnceInItsMostUrgentState() {
        ConfigRoot root = reconciled(3);
        closers.add(0, SiteFleet.start(root, "second", SiteFleet.HOSTS, builder -> builder)::close);
        root.reconcilers().pause("second", "Anna");
        SiteFleet.fail(root, path(0, 1));
        root.setField(path(0, 2), "vlan", 7);
        SiteFleet.await(root, "push", status -> status.due() == 1);

        assertThat(fleet(root, "all", null).counts()).isEqualTo(new StateCounts(1, 0, 0, 1, 0, 1));
    }

    @Test
    void aLargeFleetHasPagesOfGroupsAndListsOnlyTheTargetsOfAChosenOne() {
        int[] hosts = IntStream.rangeClosed(0, Fleet.GROUPS_MAX)
                .map(site -> site == 0 ? Fleet.LISTED_MAX : 1)
                .toArray();
        ConfigRoot root = reconciled(hosts);
        SiteFleet.fail(root, path(0, 2_000));
        TreeService tree = as(root, "all");

        Fleet first = fleet(root, "all", null);
        assertThat(first.groups())
                .hasSize(Fleet.GROUPS_MAX)
                .allMatch(group -> group.targets().isEmpty());
        assertThat(first.nextOffset()).isEqualTo(Fleet.GROUPS_MAX);
        Fleet last = tree.fleet(new FleetQuery("main", null, null, Fleet.GROUPS_MAX));
        assertThat(last.groups()).hasSize(1);
        assertThat(last.nextOffset()).isZero();

        String id = first.groups().get(0).id();
        assertThat(tree.fleet(new FleetQuery("main", null, id, 0))
                        .groups()
                        .get(0)
                        .targets())
                .hasSize(Fleet.MEMBERS_MAX)
                .startsWith(new FleetTarget(path(0, 2_000), State.FAILING), new FleetTarget(path(0, 1), State.APPLIED));
        Fleet end = tree.fleet(new FleetQuery("main", null, id, Fleet.LISTED_MAX - Fleet.MEMBERS_MAX));
        assertThat(end.groups().get(0).targets()).endsWith(new FleetTarget(path(0, Fleet.LISTED_MAX), State.APPLIED));
        assertThat(end.nextOffset()).isZero();
    }

    @Test
    void secretsAndListsGroupNothing(@TempDir Path folder) {
        try (ConfigRoot root = PageFleet.create(store, folder)) {
            Reconciler.builder(root, "push", "/hosts/*", Message.class)
                    .start(target -> {})
                    .close();
            Function<String, Fleet> by =
                    field -> new RootService(root, false).fleet(new FleetQuery("main", field, null, 0));

            assertThat(by.apply("mtu").fields()).containsExactly("firmware", "mtu", "dhcp", "fixed", "group");
            assertThat(sizes(by.apply("ntp.server"))).containsExactly("=ntp.example.net 4");
            for (String field : List.of("password", "dns", "ntp", "nothing")) {
                assertThatThrownBy(() -> by.apply(field)).isInstanceOf(InvalidPathException.class);
            }
        }
    }

    @Test
    void aProposalWaitsForThoseWhoCanApproveItAndThenForThoseWhoCanLandIt() {
        ConfigRoot root = create(1);
        root.branch("draft", "main").setField(path(0, 1), "vlan", 7);
        Proposal proposal = as(root, "writer").proposals().propose("draft", null, "Renumber", null);
        assertThat(awaited(root)).containsExactly("first", "second");

        approve(root, "first", proposal);
        assertThat(awaited(root)).containsExactly("second");
        approve(root, "second", proposal);
        assertThat(awaited(root)).containsExactly("writer");
    }

    private static void approve(ConfigRoot root, String caller, Proposal proposal) {
        var proposals = as(root, caller).proposals();
        var change = proposals.review(proposal.id(), 0).change().changeId();
        var _ = proposals.approve(proposal.id(), Objects.requireNonNull(change), 0);
    }

    private static List<String> awaited(ConfigRoot root) {
        return GRANTS.keySet().stream()
                .filter(caller -> !as(root, caller).proposals().waiting(null).isEmpty())
                .sorted()
                .toList();
    }
}
