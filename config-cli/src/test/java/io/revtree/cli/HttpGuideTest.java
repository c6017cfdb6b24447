package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.revtree.ConfigRoot;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's calls of curl in a shell, and compares their output. */
class HttpGuideTest {

    private static final List<String> HEADINGS = List.of(
            "## Read a node",
            "## Change it if nobody else has",
            "## Preview a change, and commit exactly that",
            "## Change several nodes in one commit");

    @Test
    void theCallsPrintWhatTheGuideShows(@TempDir Path folder) throws Exception {
        assumeThat(List.of("curl", "jq")).allMatch(ShellSession::isInstalled);
        List<String> commands = new ArrayList<>();
        List<String> shown = new ArrayList<>();
        for (String heading : HEADINGS) {
            for (ShownSession.Step step :
                    ShownSession.below("guides/http.md", heading).steps()) {
                commands.add(step.command());
                shown.addAll(step.output());
            }
        }
        CommandLineRun cli = new CommandLineRun(folder);
        Path schema = cli.file("network.proto", CommandLineRun.resource("/access/network.proto"));
        cli.run("init", "--schema", schema.toString(), "--root", "access.Network", "--no-rules")
                .commit();
        cli.run("add", "/devices", "id=olt-01", "model=XG-8").commit();
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        Map<String, String> environment = Map.of("TOKEN", tokens.add("ci", Role.WRITE), "no_proxy", "*");

        try (KvStore store = KvStores.open("rocksdb:" + cli.store());
                ConfigRoot root = ConfigRoot.load(store);
                RevtreeServer server =
                        TestServers.builder(root).tokens(tokens).port(0).start()) {
            String script = String.join("\n", commands)
                    .replace("localhost:7380", server.uri().getAuthority());
            ProgramRun run = ProgramRun.of(folder, List.of("sh", "-ec", script), environment);

            assertThat(run.succeeds().out().lines()).containsExactlyElementsOf(shown);
        }
    }
}
