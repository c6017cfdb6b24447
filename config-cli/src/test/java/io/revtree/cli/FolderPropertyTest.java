package io.revtree.cli;

import static io.revtree.cli.FolderShell.parsed;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random files become a folder, and are edited in the tree and in the folder. Their own program must read what the tree has. */
@Tag("ci")
class FolderPropertyTest {

    private static final String DIRECTORY = "config/edge-nodes/";

    @TempDir
    private Path folder;

    static LongStream seeds() {
        long first = Long.getLong("revtree.seed", 1);
        return LongStream.range(first, first + Rounds.of(16));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void eachFileHasTheValuesAndTypesOfItsNativeForm(long seed) {
        Random random = new Random(seed);
        FolderShell shell = new FolderShell(folder);
        Map<String, RandomFile> files = new TreeMap<>();
        shell.write(DIRECTORY + "sample.yaml", RandomFile.sample());
        for (int i = 0; i < 12; i++) {
            files.put("f" + i, new RandomFile(random));
        }
        files.forEach((key, file) -> shell.write(DIRECTORY + key + ".yaml", file.text()));
        shell.adopt("edge-nodes", "/edge_nodes");

        for (int round = 0; round < 4; round++) {
            String gone = List.copyOf(files.keySet()).get(random.nextInt(files.size()));
            files.remove(gone);
            shell.run("revtree rm /edge_nodes/" + gone);
            files.put("new" + round, new RandomFile(random));
            String hotfixes = "hotfixes" + round;
            files.forEach((key, file) -> {
                boolean isInFolder = Files.exists(folder.resolve(DIRECTORY + key + ".yaml"));
                file.change();
                shell.write(
                        (isInFolder && random.nextInt(3) == 0 ? DIRECTORY : hotfixes + "/") + key + ".yaml",
                        file.text());
            });
            shell.run("revtree import @" + hotfixes + " /edge_nodes");
            shell.run("revtree apply @config");
            shell.export();

            files.forEach((key, file) -> {
                String text = shell.read(DIRECTORY + key + ".yaml");
                assertThat(parsed(text))
                        .as("seed %s, %s:%n%s", seed, key, text)
                        .isEqualTo(parsed(shell.nativeForm("/edge_nodes/" + key)))
                        .isEqualTo(parsed(file.text()));
            });
            assertThat(folder.resolve(DIRECTORY + gone + ".yaml")).doesNotExist();
            shell.assertNoPlan();
        }
    }
}
