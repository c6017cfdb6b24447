package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generates and runs the Python client of the manual. */
@Tag("ci")
class PythonClientTest {

    private static final Path PAGE = Path.of("../docs/guides/python.md");

    @TempDir
    private Path folder;

    @Test
    void theClientOfTheManualReadsAndCommits() throws Exception {
        String python = python();
        String page = Files.readString(PAGE);
        CommandLineRun cli = new CommandLineRun(folder);
        // The compiler in Debian's grpc_tools is older than optional fields in proto3.
        String schema = CommandLineRun.resource("/access/network.proto").replace("  optional ", "  ");
        cli.run(
                        "init",
                        "--schema",
                        cli.file("network.proto", schema).toString(),
                        "--root",
                        "access.Network",
                        "--no-rules")
                .commit();
        cli.run("add", "/devices", "id=olt-01", "vlan=5").commit();

        assertThat(page).contains("$(revtree schema --dir gen --with-service)");
        List<String> generate = new ArrayList<>(List.of(python));
        generate.addAll(List.of(between(page, "\npython3 ", " $(").split(" ", -1)));
        generate.addAll(cli.run("schema", "--dir", folder.resolve("gen").toString(), "--with-service")
                .lines());
        ProgramRun.of(folder, generate, Map.of()).succeeds();

        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        Map<String, String> environment = Map.of("PYTHONPATH", "gen", "TOKEN", tokens.add("python", Role.WRITE));
        try (KvStore store = KvStores.open("rocksdb:" + cli.store());
                ConfigRoot root = ConfigRoot.load(store);
                RevtreeServer server =
                        TestServers.builder(root).tokens(tokens).port(0).start()) {
            String program = between(page, "```python\n", "```")
                    .replace("localhost:7380", server.uri().getAuthority());
            cli.file("client.py", program);
            ProgramRun.of(folder, List.of(python, "client.py"), environment).succeeds();
        }
        assertThat(cli.run("get", "/devices/olt-01").out()).contains("\"vlan\": 6");
    }

    private static String between(String text, String before, String after) {
        int start = text.indexOf(before) + before.length();
        return text.substring(start, text.indexOf(after, start));
    }

    /** Returns a Python that has gRPC: that of the user, or that of Debian's packages. Skips the test without one. */
    private String python() throws IOException, InterruptedException {
        for (String python : List.of("python3", "/usr/bin/python3")) {
            List<String> probe = List.of("env", python, "-c", "import grpc, grpc_tools, google.protobuf");
            if (ProgramRun.of(folder, probe, Map.of()).code() == 0) {
                return python;
            }
        }
        return Assumptions.abort("no Python has the module grpc_tools");
    }
}
