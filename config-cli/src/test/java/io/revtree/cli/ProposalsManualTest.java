package io.revtree.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example of docs/guides/proposals.md against a server with its access file, and compares what the commands print. */
class ProposalsManualTest {

    @Test
    void theExamplePrintsWhatTheManualShows(@TempDir Path folder) throws IOException {
        String shown = blocks("console");
        CommandLineRun revtree = new CommandLineRun(folder).initSmall();
        TokenFile file = new TokenFile(folder.resolve("tokens"));
        Map<String, String> tokens = Map.of("anna", file.add("anna", Role.WRITE), "ben", file.add("ben", Role.WRITE));

        try (KvStore store = KvStores.open("rocksdb:" + revtree.store());
                ConfigRoot root = ConfigRoot.load(store);
                RevtreeServer server = TestServers.builder(root)
                        .port(0)
                        .tokens(file)
                        .access(AccessFile.open(revtree.file("access.yaml", blocks("yaml")), root))
                        .start()) {
            revtree.with("REVTREE_STORE", "")
                    .with("REVTREE_SERVER", server.uri().toString());
            List<String> commands =
                    shown.lines().filter(line -> line.contains("$ revtree ")).toList();
            StringBuilder transcript = new StringBuilder();
            for (String line : commands) {
                String change = transcript.toString().replaceFirst("(?s).*\nchange (\\w+).*|.*", "$1");
                CommandLineRun.Result result = revtree.with(
                                "REVTREE_TOKEN", tokens.getOrDefault(line.split("\\$", 2)[0], ""))
                        .run(ShownCommand.arguments(line.replaceAll("[0-9a-f]{64}", change)));
                transcript.append(line).append('\n').append(result.out()).append(result.err());
            }

            assertThat(commands).hasSize(5);
            assertThat(withoutIdsAndTimes(transcript.toString())).isEqualTo(withoutIdsAndTimes(shown));
        }
    }

    /** Returns all blocks of a language, joined. */
    private static String blocks(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(Path.of("../docs/guides/proposals.md")))
                .results()
                .map(block -> block.group(1))
                .collect(joining());
    }

    private static String withoutIdsAndTimes(String text) {
        return text.replaceAll("[0-9a-f]{64}", "<id>")
                .replaceAll("[0-9a-f]{12}", "<short id>")
                .replaceAll("\\S+T\\S+Z", "<time>");
    }
}
