package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.v1.TreeProtos;
import io.revtree.v1.TreeProtos.CommitResult;
import io.revtree.v1.TreeProtos.DeadlineInfo;
import io.revtree.v1.TreeProtos.ExtendRequest;
import io.revtree.v1.TreeProtos.UndoRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Confirmed commits in the forms of HTTP and gRPC. {@code ConfirmScenarioTest} has the behaviour that all front ends share. */
class DeadlinesOverServerTest {

    private static final String DEVICE = "/v1/tree/devices/olt-01";

    private final ServedNetwork network = new ServedNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    private HttpResponse<String> post(String target) {
        return network.send("POST", target, "", "");
    }

    private JsonObject setVlan(int vlan, String query) {
        return json(network.patch(DEVICE + query, "{\"vlan\": " + vlan + "}"));
    }

    @Test
    void theAnswerToAWriteTellsWhetherItWaits() {
        JsonObject made = setVlan(12, "?confirm_within=10m&message=try");

        JsonObject deadline = made.getAsJsonObject("deadline");
        assertThat(deadline.keySet())
                .containsExactly("commit", "branch", "author", "subject", "state", "deadline", "left", "overdue");
        assertThat(deadline.get("commit")).isEqualTo(made.get("id"));
        assertThat(deadline.get("left").getAsDouble()).isBetween(1.0, 600.0);
        assertThat(json(post("/v1/extend?by=5h")).get("left").getAsDouble()).isGreaterThan(601);
        assertThat(json(post("/v1/confirm")).get("reason").getAsString()).isEqualTo("confirmed by anna");
        assertThat(setVlan(12, "?confirm_within=10m").keySet())
                .contains("outcome")
                .doesNotContain("deadline");
        assertThat(setVlan(13, "?confirm_within=10m&dry_run").keySet())
                .contains("outcome")
                .doesNotContain("deadline");
        assertThat(setVlan(14, "").keySet()).contains("id").doesNotContain("deadline");
    }

    @Test
    void aMergeThatChangesNothingDoesNotWait() {
        network.root.branch("lab", "main");
        setVlan(12, "?branch=lab");
        setVlan(12, "?message=the+same");

        assertThat(json(post("/v1/merge?rev=lab&confirm_within=10m")).keySet())
                .contains("outcome")
                .doesNotContain("deadline");
    }

    @Test
    void aMalformedDeadlineCommitsAndDecidesNothing() {
        String waiting = setVlan(12, "?confirm_within=1h").get("id").getAsString();

        for (String query : List.of(
                "within=",
                "within=10",
                "within=0s",
                "within=25h",
                "within=" + Long.MAX_VALUE + "d",
                "when_applied=push")) {
            assertThat(setVlan(13, "?confirm_" + query).get("status").getAsInt())
                    .as(query)
                    .isEqualTo(400);
        }
        for (String target :
                List.of("extend", "extend?by=-5m", "confirm?rev=", "rollback?dry_run", "confirm?id=" + waiting)) {
            assertThat(post("/v1/" + target).statusCode()).as(target).isEqualTo(400);
        }

        assertThat(network.root.refresh().commit().id()).hasToString(waiting);
        assertThat(network.root.confirmations().unconfirmed()).hasSize(1);
    }

    @Test
    @Tag("ci")
    void theServerKeepsTheDeadlineOfAProcessThatHasEnded() {
        try (ConfigRoot other = ConfigRoot.load(network.store)) {
            other.with(CommitOptions.standard().confirmWithin(Duration.ofSeconds(1)))
                    .remove("/devices/olt-01");
        }

        long began = System.nanoTime();
        while (network.get(DEVICE).statusCode() == 404) {
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofMinutes(2));
            LockSupport.parkNanos(50_000_000);
        }

        assertThat(network.root.refresh().commit().message()).startsWith("not confirmed within 1s");
    }

    @Test
    void everyCallThatCommitsTakesADeadline() {
        assertThat(TreeProtos.getDescriptor().findServiceByName("Tree").getMethods())
                .filteredOn(method -> method.getOutputType().equals(CommitResult.getDescriptor())
                        // The deadline of a landing is part of its proposal.
                        && !method.getName().matches("Show|Land.*"))
                .isNotEmpty()
                .allSatisfy(method -> assertThat(method.getInputType().getFields())
                        .map(field -> field.getName())
                        .contains("confirm_within", "confirm_when_applied"));
    }

    @Test
    void theResultOfACallTellsThatItWaitsAndATimeOfZeroIsRefused() {
        setVlan(12, "");
        UndoRequest.Builder undo = UndoRequest.newBuilder().setPath("/");
        try (GrpcClient client = GrpcClient.of(network.server.uri())) {
            undo.getConfirmWithinBuilder().setSeconds(0);
            assertThatThrownBy(() -> client.call("Undo", undo.build(), CommitResult.getDefaultInstance()))
                    .hasMessageContainingAll("INVALID_ARGUMENT", "at least 1s");

            undo.getConfirmWithinBuilder().setSeconds(600);
            CommitResult result = client.call("Undo", undo.build(), CommitResult.getDefaultInstance());

            assertThat(result.getDeadline().getCommit())
                    .isEqualTo(result.getCommit().getId());
            assertThat(result.getDeadline().getLeft().getSeconds()).isBetween(1L, 600L);
            ExtendRequest.Builder extend = ExtendRequest.newBuilder();
            extend.getByBuilder().setSeconds(Long.MAX_VALUE).setNanos(Integer.MAX_VALUE);
            assertThatThrownBy(() -> client.call("Extend", extend.build(), DeadlineInfo.getDefaultInstance()))
                    .hasMessageContaining("INVALID_ARGUMENT");
        }
    }

    @Test
    void answersNameTheCommitThatAWriteReliesOnAndTheLatestRollbacks() {
        JsonElement id = setVlan(12, "?confirm_within=10m").get("id");

        assertThat(first(setVlan(12, ""), "relies_on").get("commit")).isEqualTo(id);
        assertThat(first(json(network.get("/v1/unconfirmed")), "items")
                        .get("may_decide")
                        .getAsBoolean())
                .isTrue();
        post("/v1/rollback");
        assertThat(first(json(network.get("/v1/unconfirmed")), "taken_back").get("commit"))
                .isEqualTo(id);
    }

    private static JsonObject first(JsonObject answer, String list) {
        return answer.getAsJsonArray(list).get(0).getAsJsonObject();
    }
}
