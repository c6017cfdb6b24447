package io.revtree.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.reconciler.Reconciler;
import io.revtree.service.TreeService;
import io.revtree.service.access.Grant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InheritingAgentRightsTest {
    private final LayeredFleet fleet;

    InheritingAgentRightsTest(@TempDir Path folder) {
        fleet = new LayeredFleet(folder);
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private static final Grant DRIVE = new Grant(
            List.of(), List.of(), List.of(), List.of(), Grant.ALL_BRANCHES, Map.of("pull", List.of("/hosts/*")));
    private static final Grant HOSTS = Grant.reading("/hosts/*");
    private static final Grant GROUPS = Grant.reading("/groups/*");

    @TempDir
    Path logins;

    private static Grant revealing(String pattern) {
        return new Grant(List.of(), List.of(), List.of(pattern), List.of(), Grant.ALL_BRANCHES);
    }

    private void register(boolean followsReferences, String... reads) {
        Reconciler.builder(fleet.root, "pull", "/hosts/*", Message.class)
                .collectGarbage(false)
                .registerForAgents(List.of(reads), followsReferences);
    }

    /** Fetches the call of a target, reports an exit code, and returns the text of the call or of its refusal. */
    private String drive(String target, int exitCode, Grant... rights) throws IOException {
        fleet.grants.put("agent", List.of(rights));
        TokenFile tokens = new TokenFile(Files.createTempDirectory(logins, "").resolve("tokens"));
        Map<String, String> login = Map.of("agent", tokens.add("agent", Role.WRITE));
        try (RevtreeServer server = RevtreeServer.builder(fleet.root)
                        .access(fleet)
                        .tokens(tokens)
                        .stopIdleMillis(1)
                        .start();
                TwinClient client = new TwinClient(server.uri(), login)) {
            TwinClient.Answer call =
                    client.send("agent", RequestLine.of("POST /v1/reconcilers/pull/call path=" + target), "");
            if (call.status().equals("200")) {
                String number = call.text().replaceAll("(?s).*\"number\":(\\d+),\"commit.*", "$1");
                String report = "POST /v1/reconcilers/pull/report body={\"path\":\"%s\",\"number\":%s,\"exit_code\":%d}"
                        .formatted(target, number, exitCode);
                assertThat(client.send("agent", RequestLine.of(report), "").status())
                        .isEqualTo("204");
            } else {
                fleet.root.reconcilers().retry("pull", target);
            }
            return call.text();
        }
    }

    @Test
    void driveAloneGivesTheEffectiveTargetWithItsSecrets() throws IOException {
        register(false);
        assertThat(drive("/hosts/x", 0, DRIVE)).contains("4711", "hunter2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNeighbourNeedsRightsOnItsLayers(boolean isReferred) throws IOException {
        fleet.commit("/hosts/h1", "uplink=x", "groups=[]");
        register(isReferred, isReferred ? new String[0] : new String[] {"/hosts/x"});
        assertThat(drive("/hosts/h1", 0, DRIVE, HOSTS, revealing("/hosts/*"))).contains("may not read /groups/vault");
        assertThat(drive("/hosts/h1", 0, DRIVE, HOSTS, GROUPS, revealing("/hosts/*")))
                .contains("may not reveal the secrets of /groups/vault");
        assertThat(drive("/hosts/h1", 0, DRIVE, HOSTS, GROUPS, revealing("/**")))
                .contains("hunter2");
    }

    @ParameterizedTest
    @CsvSource({"/groups/vault, mtu=1", "/hosts/x, groups=[]"})
    void theStatusOfATargetNeedsItsPresentAndFormerLayers(String path, String assignment) throws IOException {
        register(false);
        drive("/hosts/x", 0, DRIVE);
        fleet.commit(path, assignment);
        drive("/hosts/x", 1, DRIVE);

        TreeService informed = fleet.as("bob", HOSTS, GROUPS);
        assertThat(informed.reconcilers().unsent("pull", "/hosts/x").changes()).hasSize(1);
        assertThat(informed.failures().get(0).suspects()).hasSize(1);
        TreeService limited = fleet.as("ann", HOSTS);
        assertThat(limited.reconcilers().unsent("pull", "/hosts/x").changes()).isEmpty();
        assertThat(requireNonNull(limited.reconcilers().target("pull", "/hosts/x"))
                        .error())
                .contains("may not read all layers");
        assertThat(limited.failures())
                .singleElement()
                .matches(group -> group.suspects().isEmpty() && group.error().contains("may not read all layers"));
    }
}
