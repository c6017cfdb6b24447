package io.revtree.scenarios;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.ConfigRoot;
import io.revtree.cli.CommandLineRun;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.server.transport.EditedNodes;
import io.revtree.service.root.RootService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests of the answers about rules that only one front end has, and of the examples in its manual. */
@Tag("ci")
class RulesTest {

    @RegisterExtension
    private static final Stages STAGES = new Stages();

    private final Stage stage = STAGES.nextWithRules(UnaryOperator.identity());

    @Test
    void theShellPrintsWhatItsManualShows() throws IOException {
        List<String> example = example("command-line.md");
        Stream<String> printed = example.stream()
                .filter(line -> line.startsWith("$ revtree "))
                .flatMap(line -> Stream.concat(
                        Stream.of(line),
                        stage.storeShell("anna")
                                .run(line.substring("$ revtree ".length()).split(" ", -1))
                                .out()
                                .lines()));

        assertThat(printed.filter(line -> !line.matches("\\p{XDigit}{64}"))).containsExactlyElementsOf(example);
    }

    @Test
    void httpAnswersWhatItsManualShows() throws IOException {
        assertThat(http("/v1/references?path=/ports/a"))
                .isEqualTo(JsonParser.parseString(String.join("", example("server.md"))));
    }

    @Test
    void aNewNodeHasContainersToReferToAndAMissingTargetIsMarked() {
        JsonObject containers = http("/v1/references?path=/ports/a").getAsJsonObject("containers");
        assertThat(http("/v1/references?path=/ports/new").get("containers")).isEqualTo(containers);
        assertThat(http("/v1/references?path=/ports").get("containers")).isEqualTo(containers);

        stage.administer("rm", "/profiles/gold", "--ignore-rules");

        assertThat(Answers.list(http("/v1/references?path=/ports/b"), "from").filter(from -> from.has("dangling")))
                .map(from -> Answers.text(from, "pointer"))
                .containsExactly("/fallbacks/1");
    }

    @Test
    void aCheckListsMoreViolationsThanARefusalAndALimitOnlyCountsTheRest() {
        String ports = IntStream.range(0, 1_010)
                .mapToObj(n -> "{\"id\": \"p" + n + "\", \"profile\": \"none\"}")
                .collect(joining(",", "[", "]"));
        stage.serverShell("ada")
                .runWith(ports, "import", "-", "/ports", "--ignore-rules")
                .removesNodes();

        Result check = stage.serverShell("rita").run("check");
        assertThat(check.out().lines()).hasSize(1_010);
        assertThat(check.err()).isEqualTo("revtree: 1010 violations\n");
        assertThat(stage.door(Door.Kind.GRPC, "rita").check("main")).hasSize(1_010);
        JsonObject first = http("/v1/violations?limit=2");
        assertThat(first.getAsJsonArray("violations")).hasSize(2);
        assertThat(first.get("violation_count").getAsInt()).isEqualTo(1_010);
    }

    @Test
    void outgoingReferencesComeWithoutASearchForIncomingOnes() {
        assertThat(http("/v1/references?path=/ports/a&outgoing=true").keySet()).containsExactly("containers", "from");
    }

    @Test
    void aCheckTellsATreeWithoutViolationsFromOneWithoutRules() {
        stage.serverShell("rita").run("check").isNote("no violations");

        CommandLineRun plain = STAGES.next(UnaryOperator.identity()).serverShell("rita");
        assertThat(plain.run("check").err()).contains("this tree has no rules");
        assertThat(plain.run("refs", "/services/db").err()).contains("this tree has no rules");
    }

    @Test
    void theMemoryForAMoveGrowsWithTheNodesThatReferToIt() {
        assertThat(cost("/profiles/gold"))
                .isGreaterThan(cost("/profiles/basic"))
                .isGreaterThan(10 * cost("/profiles/spare"));
    }

    private long cost(String moved) {
        try (ConfigRoot root = stage.open()) {
            EditedNodes nodes = new EditedNodes(new RootService(root, false).head(null));
            nodes.accept(moved);
            nodes.addReferrers(moved);
            return nodes.addedTo(0, 1, Long.MAX_VALUE);
        }
    }

    private JsonObject http(String target) {
        return ((HttpDoor) stage.door(Door.Kind.HTTP, "rita")).read(target);
    }

    /** Returns the lines of the first example in the section about rules. */
    private static List<String> example(String page) throws IOException {
        return Files.readAllLines(Path.of("../docs/reference", page)).stream()
                .dropWhile(line -> !line.equals("## Rules"))
                .dropWhile(line -> !line.startsWith("```"))
                .skip(1)
                .takeWhile(line -> !line.equals("```"))
                .toList();
    }
}
