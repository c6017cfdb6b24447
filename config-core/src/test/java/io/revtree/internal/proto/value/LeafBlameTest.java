package io.revtree.internal.proto.value;

import static io.revtree.internal.proto.value.Listeners.ROUTES;
import static io.revtree.internal.proto.value.Listeners.SCHEMA;
import static io.revtree.internal.proto.value.Listeners.route;
import static io.revtree.internal.proto.value.Listeners.withRoutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot.LeafOrigin;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.sample.Gateways.Gateway;
import io.revtree.sample.Gateways.Listener;
import io.revtree.sample.Gateways.Route;
import io.revtree.store.KvStores;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeafBlameTest {

    private static final String WEB = "/listeners/web";

    private final ConfigRoot root = ConfigRoot.create(KvStores.open("memory:"), Gateway.getDefaultInstance());

    @BeforeEach
    void addTheListener() {
        root.with(CommitOptions.standard().message("created")).add("/listeners", withRoutes("a", "b"));
    }

    @AfterEach
    void close() {
        root.close();
    }

    @Test
    void aLeafKeepsItsCommitWhileItsElementShiftsAndMoves() {
        set(root, ROUTES + "[1].cluster", "other", "edited");
        commit(root, "inserted", withRoutes(List.of(route("x"), route("a"), edited())));
        commit(root, "moved", withRoutes(List.of(edited(), route("x"), route("a"))));

        assertThat(lines(root.head().blame(WEB, FieldPath.NODE)))
                .contains(
                        "name created",
                        "routes[0].name created",
                        "routes[0].cluster edited",
                        "routes[1].match.methods[0] inserted",
                        "routes[2].cluster created")
                .noneMatch(line -> line.endsWith("moved"));
    }

    @Test
    void aValueThatCameBackIsOfTheCommitThatBroughtItBack() {
        set(root, ROUTES + "[0].cluster", "other", "edited");
        set(root, ROUTES + "[0].cluster", "to-a", "put back");

        assertThat(lines(root.head().blame(WEB, FieldPath.parse(ROUTES + "[name=a]"))))
                .containsExactly(
                        "routes[0].name created",
                        "routes[0].match.prefix created",
                        "routes[0].match.methods[0] created",
                        "routes[0].cluster put back");
    }

    @Test
    void aLeafFromAnotherBranchIsOfItsOwnCommitOrOfTheMerge() {
        ConfigBranch next = root.branch("next", "main");
        set(next, "labels.a", "1", "on the branch");
        set(root, "labels.b", "2", "on main");
        root.merge("next");

        FieldPath labels = FieldPath.parse("labels");
        assertThat(lines(root.head().blame(WEB, labels)))
                .containsExactly("labels[\"a\"] on the branch", "labels[\"b\"] on main");
        assertThat(root.head().firstParentBlame(WEB, labels).get(0).commit())
                .isEqualTo(root.head().commit());
    }

    @Test
    void anUnsetValueHasNoLeavesAndAWrongPlaceIsRefused() {
        assertThat(root.head().blame(WEB, FieldPath.parse("tls"))).isEmpty();
        assertThat(root.head().blame("/", FieldPath.NODE)).isEmpty();
        assertThatThrownBy(() -> root.head().blame(WEB, FieldPath.parse("tsl")))
                .isInstanceOf(InvalidPathException.class);
        assertThatThrownBy(() -> root.head().blame("/listeners/none", FieldPath.NODE))
                .isInstanceOf(NodeNotFoundException.class);
    }

    private static Route edited() {
        return route("b").toBuilder().setCluster("other").build();
    }

    private static void set(ConfigBranch branch, String field, Object value, String message) {
        commit(branch, message, SCHEMA.with(branch.get(WEB, Listener.class), FieldPath.parse(field), value));
    }

    private static void commit(ConfigBranch branch, String message, Listener listener) {
        branch.with(CommitOptions.standard().message(message)).update(WEB, listener);
    }

    private static List<String> lines(List<LeafOrigin> origins) {
        return origins.stream()
                .map(origin -> origin.field().toString().replace(ROUTES, "routes") + " "
                        + origin.commit().message())
                .toList();
    }
}
