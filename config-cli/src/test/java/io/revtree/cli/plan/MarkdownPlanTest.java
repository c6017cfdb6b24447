package io.revtree.cli.plan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonPrimitive;
import io.revtree.ChangeId;
import io.revtree.cli.CommandLineRun;
import io.revtree.cli.terminal.Output;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.commonmark.ext.autolink.AutolinkExtension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests of plans as Markdown, which a parser of CommonMark with GitHub's extensions reads back. */
class MarkdownPlanTest {

    private static final Parser PARSER = Parser.builder()
            .extensions(List.of(AutolinkExtension.create(), TablesExtension.create()))
            .build();

    static List<String> oddTexts() {
        return List.of(
                "`",
                "a``b`",
                "```",
                "\n```\n# loud",
                "\r```\r@team",
                "\n~~~\n",
                "a | b\n--|--\nc | d",
                "</code></pre><img src=x>",
                "<!--",
                "@team #123 GH-4 :tada:",
                "[click](https://example.com) www.example.com",
                "**bold** &amp; \\",
                "\u202eesrever\u2066\u200b\u2028\u0085\u001b[2J\u0000\udb40\udc41");
    }

    /** Returns all nodes of a text, in their order. */
    private static List<Node> nodes(String markdown) {
        List<Node> all = new ArrayList<>();
        collect(PARSER.parse(markdown), all);
        return all;
    }

    private static void collect(Node parent, List<Node> all) {
        for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
            all.add(child);
            collect(child, all);
        }
    }

    /** Returns the kinds of all nodes, and the texts outside of code. */
    private static List<String> outline(String markdown) {
        return nodes(markdown).stream()
                .map(node -> node instanceof Text text
                        ? text.getLiteral()
                        : node.getClass().getSimpleName())
                .toList();
    }

    private static String markdown(String name, List<List<String>> sections) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Output out = new Output(bytes);
        MarkdownPlan.print(
                new PlanReport(
                        name,
                        name,
                        "some changes",
                        sections.stream()
                                .map(lines -> new PlanReport.Section("Lines", lines::forEach))
                                .toList(),
                        ChangeId.parse("0".repeat(64))),
                List.of(),
                Set.of(),
                List.of(),
                out);
        out.flush();
        return bytes.toString(UTF_8);
    }

    private static List<String> blocks(String markdown) {
        return nodes(markdown).stream()
                .filter(FencedCodeBlock.class::isInstance)
                .map(node -> ((FencedCodeBlock) node).getLiteral())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("oddTexts")
    void theTextsOfUsersStayInCode(String text) {
        String markdown = markdown(text, List.of(List.of("+ " + text, "~ " + text)));

        assertThat(outline(markdown)).isEqualTo(outline(markdown("plain", List.of(List.of("+ plain")))));
        String visible = PlanReport.visible(text);
        assertThat(blocks(markdown)).containsExactly("+ " + visible + "\n~ " + visible + "\n");
        assertThat(nodes(markdown).stream().filter(Code.class::isInstance).map(node -> ((Code) node).getLiteral()))
                .startsWith(visible, visible);
    }

    @Test
    void oddKeysAndValuesOfARealPlanStayInCode(@TempDir Path folder) {
        String odd = new JsonPrimitive(String.join("", oddTexts())).toString();
        List<List<String>> outlines = new ArrayList<>();
        for (String text : List.of(odd, "\"plain\"")) {
            CommandLineRun revtree = new CommandLineRun(folder.resolve("tree" + outlines.size())).init();
            String content = "{\"devices\": [{\"id\": %s, \"vendor\": \"%s\", \"labels\": {%s: %s}}]}";
            Path config = revtree.file("config/revtree.yaml", "name: config\npatterns: ['/']\n")
                    .resolveSibling(".");
            revtree.file("config/root.json", content.formatted(text, "base", text, "\"base\""));
            revtree.run("apply", config.toString()).commit();
            revtree.runWith(content.formatted(text, "hotfix", text, text), "import", "-")
                    .commit();
            revtree.file("config/root.json", content.formatted(text, "file", text, "\"file\""));

            String conflicts = revtree.run("plan", config.toString(), "--format", "markdown")
                    .out();
            String changes = revtree.run("plan", config.toString(), "--format", "markdown", "--exact")
                    .out();

            assertThat(String.join("", blocks(conflicts))).contains("root.json:1:", "ours \"hotfix\"");
            assertThat(String.join("", blocks(changes))).contains(text.equals(odd) ? "@team #123" : "plain");
            assertThat((conflicts + changes).replace("\n", "")).doesNotContainPattern("\\p{C}");
            outlines.add(outline(conflicts + "\n" + changes));
        }
        assertThat(outlines.get(0)).isEqualTo(outlines.get(1));
    }

    @Test
    void invisibleCharactersAreEscapedAsInJson() {
        assertThat(blocks(markdown("a", List.of(List.of("+ ü😀\u202e\u2028\u001b\n\udb40\udc41")))))
                .containsExactly("+ ü😀\\u202e\\u2028\\u001b\\u000a\\udb40\\udc41\n");
    }

    @Test
    void aLargePlanFitsIntoACommentAndSaysWhatIsLeftOut() {
        List<String> many =
                IntStream.range(0, 5_000).mapToObj(n -> "~ /sites/😀 " + n).toList();
        List<String> wide = Collections.nCopies(200, "+ x" + "😀".repeat(600));

        String markdown = markdown("`".repeat(70_000), List.of(many, wide, many, many, List.of("! the conflict")));

        assertThat(markdown.getBytes(UTF_8).length).isBetween(50_000, 60_000);
        List<String> blocks = blocks(markdown);
        assertThat(blocks.get(4)).isEqualTo("! the conflict\n");
        assertThat(blocks.get(1)).endsWith("😀…\n");
        long wideCount = blocks.get(1).lines().count();
        assertThat(outline(markdown))
                .contains(
                        (5_000 - blocks.get(0).lines().count()) + " more lines are left out.",
                        (200 - wideCount) + " more lines are left out, and " + wideCount
                                + " long lines are cut short.");
    }
}
