package io.revtree.server;

import static io.revtree.server.LayeredFleet.node;
import static io.revtree.server.ServedNetwork.json;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.revtree.Commit;
import io.revtree.CommitOptions;
import io.revtree.LogPage;
import io.revtree.LogQuery;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.access.Grant;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EffectiveLogTest {
    private static final LogQuery H1 = LogQuery.ALL.withPath("/hosts/h1");

    private final LayeredFleet fleet;
    private final long first;

    EffectiveLogTest(@TempDir Path folder) {
        fleet = new LayeredFleet(folder);
        first = fleet.root.head().commit().sequence();
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private long commit(String path, String... assignments) {
        return requireNonNull(fleet.commit(path, assignments).commit()).sequence();
    }

    private static List<Long> log(TreeService caller, LogQuery query) {
        try (Stream<Commit> commits = caller.at("main").effective().log(query)) {
            return commits.map(Commit::sequence).toList();
        }
    }

    private TreeService readerOfCore() {
        return fleet.as("ann", Grant.reading("/hosts/h1"), Grant.reading("/groups/core"));
    }

    @Test
    void theLogHasTheChangesOfTheNodeAndOfTheLayersThatItHadThen() {
        long ofCore = commit("/groups/core", "mtu=9000");
        commit("/groups/vault", "mtu=1");
        long move = commit("/hosts/h1", "groups=[\"vault\"]");
        long ofOthers = commit("/groups/core", "mtu=2");
        long ofVault = commit("/groups/vault", "mtu=3");
        commit("/hosts/h1", "mtu=3");
        commit("/groups/vault", "mtu=4");

        assertThat(log(fleet.admin(), H1)).containsExactly(ofVault, move, ofCore, first);
        assertThat(log(fleet.admin(), H1.withPath("/hosts/h3"))).containsExactly(first);
        assertThat(log(fleet.admin(), H1.withPath("/hosts"))).contains(ofOthers, ofCore);
    }

    @Test
    void pagesHaveTheEffectiveChangesWithSealedSecrets() {
        commit("/groups/vault", "mtu=9000");
        commit("/groups/vault", "password=swordfish");

        JsonObject page = json(fleet.served.get("/v1/log?path=/hosts/x&effective=true&changes=1&limit=1"));
        JsonObject next = json(fleet.served.get(page.get("next").getAsString()));

        assertThat(page.get("commits").toString())
                .contains("\"path\":\"/hosts/x\"", "password")
                .doesNotContain("swordfish", "hunter2");
        assertThat(next.get("commits").toString()).contains("\"path\":\"/hosts/x\"", "4711", "9000");
    }

    @Test
    void aHiddenLayerIsRefusedWhateverItsHistory() {
        TreeService ann = fleet.as("ann", Grant.reading("/hosts/*"), Grant.reading("/groups/core"));

        assertThat(log(ann, H1)).containsExactly(first);
        for (String path : List.of("/hosts/x", "/hosts", "/")) {
            assertThatThrownBy(() -> ann.at("main").effective().log(H1.withPath(path), 1))
                    .hasMessageStartingWith("ann may not read /groups/vault, from which /hosts/x inherits");
        }
    }

    @Test
    void theLogEndsWhereTheNodeHadAHiddenLayer() {
        commit("/hosts/h1", "groups=[\"vault\"]");
        commit("/groups/vault", "mtu=1");
        long back = commit("/hosts/h1", "groups=[\"core\"]");
        long readable = commit("/groups/core", "mtu=9000");
        TreeService ann = readerOfCore();

        for (LogQuery query : List.of(H1, H1.withPath("/hosts"))) {
            LogPage page = ann.at("main").effective().log(query, 10);
            assertThat(page.commits())
                    .extracting(Commit::sequence)
                    .contains(readable)
                    .allMatch(each -> each > back);
            TreeState older =
                    ann.at(requireNonNull(page.next()).id().toString()).effective();
            assertThatThrownBy(() -> older.log(query, 10)).hasMessageStartingWith("ann may not read /groups/vault");
        }
    }

    @Test
    void aCommitWithAHiddenPartHasNoMessage() {
        fleet.root.with(CommitOptions.standard().message("for x")).transactVoid(edit -> {
            edit.setField("/groups/core", "mtu", 9000);
            edit.add("/hosts", node("Host", "id: 'y'"));
        });

        assertThat(log(fleet.admin(), H1.withMessage("for x"))).hasSize(1);
        assertThat(log(readerOfCore(), H1.withMessage("for x"))).isEmpty();
        assertThat(readerOfCore().at("main").effective().log(H1, 5).commits())
                .extracting(Commit::message)
                .containsExactly("", "");
    }
}
