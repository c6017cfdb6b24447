package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.revtree.server.RevtreeServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that agents and servers take up the files and the open calls of an earlier release. */
@DisabledOnOs(OS.WINDOWS) // the saved agents run a shell script
@SuppressWarnings("try") // the agents only have to run
@Tag("ci")
class EarlierAgentFilesTest {

    private static final String BACK_TO_1 = "1 -> 1, certain: false";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.revtree.cli.EarlierRelease#withAgents")
    void onlyTheInterruptedCallIsRepeated(EarlierRelease release) throws IOException {
        try (SavedAgents agents = SavedAgents.unpack(release, folder);
                RevtreeServer server = agents.serve();
                RunningCommand idle = agents.start("idle", server);
                RunningCommand killed = agents.start("killed", server)) {
            agents.awaitApplied("killed");
            // A report after the deadline has only seconds, so it goes to a server that has answered one.
            try (RunningCommand unreported = agents.start("unreported", server)) {
                agents.awaitApplied("unreported");
            }
            agents.setVlan("idle", 3);
            agents.awaitApplied("idle");

            assertThat(calls(agents, "idle")).containsExactly("1 -> 3, certain: true");
            assertThat(calls(agents, "killed")).containsExactlyElementsOf(afterKill(release, "1 -> 2, certain: false"));
            assertThat(calls(agents, "unreported")).isEmpty();
            assertThat(agents.out("unreported")).content().contains("vlan: 2");
        }
    }

    @ParameterizedTest
    @MethodSource("io.revtree.cli.EarlierRelease#withAgents")
    void withoutAServerAnAgentFallsBackToItsAcknowledgedState(EarlierRelease release) throws IOException {
        try (SavedAgents agents = SavedAgents.unpack(release, folder);
                WebhookInbox proxy = new WebhookInbox()) {
            proxy.status = post -> 502;
            for (String host : List.of("killed", "unreported")) {
                assertThat(agents.out(host)).content().contains("vlan: 2");
                try (RunningCommand agent = agents.start(host, proxy.url(""), "1s")) {
                    agent.awaitPrinted("fell back");
                }
                assertThat(calls(agents, host))
                        .containsExactlyElementsOf(
                                host.equals("killed") ? afterKill(release, BACK_TO_1) : List.of(BACK_TO_1));
                assertThat(agents.out(host)).content().contains("vlan: 1");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("io.revtree.cli.EarlierRelease#withAgents")
    void theFileOfAnInterruptedCallIsPutBackAtTheStart(EarlierRelease release) throws IOException {
        try (SavedAgents agents = SavedAgents.unpack(release, folder);
                WebhookInbox proxy = new WebhookInbox()) {
            proxy.status = post -> 502;
            try (RunningCommand agent = agents.start("killed", proxy.url(""), "10m")) {
                agent.await(() -> !proxy.posts.isEmpty());
            }
            assertThat(agents.out("killed")).content().contains("vlan: 1");
        }
    }

    /** From 0.5 on, an agent keeps its call beside the file, so the next one first runs the program with the old file. */
    private static List<String> afterKill(EarlierRelease release, String call) {
        return release.toString().equals("0.4") ? List.of(call) : List.of(BACK_TO_1, call);
    }

    private static List<String> calls(SavedAgents agents, String host) {
        return agents.calls(host).stream()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .map(call -> call.getAsJsonObject("applied").get("vlan") + " -> "
                        + call.getAsJsonObject("wanted").get("vlan") + ", certain: " + call.get("certain"))
                .toList();
    }
}
