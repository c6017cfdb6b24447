package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.revtree.Rounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that export and apply of the same folder change nothing, for random trees with odd keys. */
@Tag("ci")
class FolderRoundTripTest {

    private static final String PROTO = """
            syntax = "proto3";
            package odd;
            import "revtree/options.proto";
            message Top {
              string text = 1;
              repeated Site sites = 2 [(revtree.child_node) = {key: "name"}];
              Site root = 3 [(revtree.child_node) = {}];
              Site revtree = 4 [(revtree.child_node) = {}];
            }
            message Site {
              optional string name = 1;
              string text = 2;
              repeated Link links = 3 [(revtree.child_node) = {key: "peer,slot,up,kind"}];
              repeated Site parts = 4 [(revtree.child_node) = {key: "name"}];
              repeated Link log = 5 [(revtree.child_node) = {}];
              map<string, string> labels = 6;
            }
            message Link {
              string peer = 1;
              sint64 slot = 2;
              bool up = 3;
              Kind kind = 4;
            }
            enum Kind {
              COPPER = 0;
              FIBRE = 1;
            }
            """;

    private static final List<String> KEYS = List.of(
            "",
            "a",
            "A",
            "ab",
            "aB",
            "Ab",
            "AB",
            "a.yaml",
            "a.YAML",
            "a.json",
            ".",
            "..",
            ".git",
            "a.",
            "a ",
            " ",
            "CON",
            "con",
            "nul.txt",
            "a/b",
            "a\\b",
            "../up",
            "a,b",
            "*",
            "%",
            "%41",
            "a:b",
            "é",
            "e\u0301",
            "É",
            "😀",
            "a\nb",
            "\0",
            "~",
            "#a#",
            "no",
            "007",
            "README.md",
            "revtree",
            "k".repeat(79),
            "K".repeat(79),
            "k".repeat(81),
            "ü".repeat(2_000));

    private static final List<String> PATTERNS = List.of(
            "/",
            "/sites/*",
            "/sites/*/links/*",
            "/sites/*/parts/*",
            "/sites/a",
            "/sites/A/parts/*",
            "/root",
            "/revtree",
            "/root/links/*",
            "/sites/*/parts/a%2Fb");

    private final long seed = Long.getLong("revtree.seed", 1);
    private final Random random = new Random(seed);

    @Test
    void exportAndApplyChangeNothing(@TempDir Path folder) throws IOException {
        CommandLineRun revtree = new CommandLineRun(folder);
        revtree.run(
                        "init",
                        "--root",
                        "odd.Top",
                        "--schema",
                        revtree.file("odd.proto", PROTO).toString())
                .commit();
        for (int round = 0; round < Rounds.of(20); round++) {
            String config = folder.resolve("config" + round).toString();
            List<String> export = new ArrayList<>(List.of("export", "--dir", config));
            export.addAll(List.of("--format", random.nextBoolean() ? "yaml" : "json"));
            some(PATTERNS, 1 + random.nextInt(PATTERNS.size())).forEach(each -> export.add("--split=" + each));
            // The second export meets the files of another tree.
            for (int again = 0; again < 2; again++) {
                String head =
                        revtree.runWith(tree().toString(), "import", "-").out().strip();
                assertThat(head).matches("[0-9a-f]{64}");
                String how = "seed " + seed + ", " + export;
                assertThat(revtree.run(export.toArray(String[]::new)).err())
                        .as(how)
                        .isEmpty();
                // With --exact, any difference between the files and the tree is a change.
                var applied = revtree.run("apply", config, "--exact", "--prune", "--allow-empty");
                assertThat(applied.code()).as("%s: %s", how, applied).isZero();
                assertThat(revtree.run("diff", head, "main").out()).as(how).isEmpty();
                assertThat(revtree.run("export", "--dir", config).out())
                        .as(how)
                        .startsWith("0 files written, 0 removed");
                try (Stream<Path> files = Files.walk(Path.of(config))) {
                    assertThat(files.map(file -> file.toString().toLowerCase(Locale.ROOT)))
                            .as(how)
                            .doesNotHaveDuplicates();
                }
            }
        }
    }

    private List<String> some(List<String> all, int count) {
        List<String> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, count);
    }

    private String key() {
        return KEYS.get(random.nextInt(KEYS.size()));
    }

    private JsonObject tree() {
        JsonObject top = new JsonObject();
        top.addProperty("text", key());
        JsonArray sites = sites(KEYS.size() / 2, true);
        sites.add(site("x".repeat(4_096), true));
        top.add("sites", sites);
        some(List.of("root", "revtree"), random.nextInt(3)).forEach(field -> top.add(field, site(key(), true)));
        return top;
    }

    private JsonArray sites(int count, boolean hasParts) {
        JsonArray sites = new JsonArray();
        some(KEYS, count).forEach(key -> sites.add(site(key, hasParts)));
        return sites;
    }

    private JsonObject site(String name, boolean hasParts) {
        JsonObject site = new JsonObject();
        if (!name.isEmpty() || random.nextBoolean()) {
            site.addProperty("name", name);
        }
        site.addProperty("text", key());
        JsonObject labels = new JsonObject();
        some(KEYS, random.nextInt(3)).forEach(label -> labels.addProperty(label, key()));
        site.add("labels", labels);
        site.add("links", links());
        site.add("log", links());
        site.add("parts", sites(hasParts ? random.nextInt(3) : 0, false));
        return site;
    }

    private JsonArray links() {
        JsonArray links = new JsonArray();
        for (String peer : some(KEYS, random.nextInt(3))) {
            JsonObject link = new JsonObject();
            link.addProperty("peer", peer);
            link.addProperty("slot", random.nextInt(3) - 1);
            link.addProperty("up", random.nextBoolean());
            link.addProperty("kind", random.nextInt(3));
            links.add(link);
        }
        return links;
    }
}
