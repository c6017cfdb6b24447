package io.revtree.protovalidate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Value;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.Violation;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.protovalidate.samples.CostlyProtos.Acl;
import io.revtree.protovalidate.samples.CostlyProtos.Net;
import io.revtree.protovalidate.samples.CostlyProtos.Site;
import io.revtree.spi.NodeRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules in CEL cannot hold up a branch. */
class StepLimitTest {

    private final ConfigRoot tree = Samples.treeWithRules(Net.getDefaultInstance());

    @AfterEach
    void close() {
        tree.close();
    }

    private static List<Integer> upTo(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    private static Site site(String rule, int count) {
        Site.Builder site = Site.newBuilder().setName("a");
        List<Integer> numbers = upTo(count);
        switch (rule) {
            case "seq" -> numbers.forEach(seq -> site.addAcl(Acl.newBuilder().setSeq(seq)));
            case "counting" -> site.addAllSlots(numbers);
            case "kept" -> site.addAllKept(numbers);
            case "in" -> site.addAllMembers(numbers);
            case "split" -> site.addLines("x,".repeat(count));
            case "index" ->
                site.putGroups("g", Acl.newBuilder().addAllPorts(numbers).build());
            case "struct" -> {
                Value.Builder list = Value.newBuilder();
                numbers.forEach(
                        number -> list.getListValueBuilder().addValuesBuilder().setNumberValue(number));
                site.getFreeBuilder().putFields("list", list.build());
            }
            default -> site.addAllDerived(numbers);
        }
        return site.build();
    }

    @Test
    void stepsAreCountedHoweverAnExpressionReachesItsList() {
        NodeRules rules = Objects.requireNonNull(new ProtovalidateCompiler()
                .compile(TreeSchema.compile(Net.getDescriptor(), Declarations.NONE)
                        .ruleSource())
                .get(Site.getDescriptor().getFullName()));
        Function<Site, List<NodeRules.Breach>> check =
                site -> rules.check(site.toByteArray(), field -> 0, new AtomicLong(10_000));

        for (String rule : List.of("seq", "counting", "in", "split", "index", "struct", "derived", "kept")) {
            assertThat(check.apply(site(rule, 20))).as(rule).isEmpty();
            assertThat(check.apply(site(rule, 400)))
                    .as(rule)
                    .singleElement()
                    .asString()
                    .contains("cel.cost", "rule " + rule + " ");
        }
        assertThat(check.apply(Site.newBuilder().addAllNumbers(upTo(5_000)).build()))
                .isEmpty();
    }

    @Test
    @Tag("ci")
    void theNodesOfOneCommitShareTheBoundButNotThoseOfAWholeCheck() {
        Net.Builder net = Net.newBuilder();
        List.of("a", "b").forEach(name -> net.addSitesBuilder().setName(name).addAllQuick(upTo(2_600)));

        assertThat(Samples.refusalOf(() -> tree.replaceSubtree("/", net.build())))
                .extracting(Violation::path)
                .containsExactly("/sites/b");

        net.getSitesList().forEach(site -> tree.add("/sites", site));
        List<Violation> violations = new ArrayList<>();
        tree.head().checkRules(violations::add);
        assertThat(violations).isEmpty();
    }

    @Test
    @Tag("ci")
    void aValueBeyondTheBoundIsRefusedButStopsNeitherOtherEditsNorARollback() {
        Site large = site("seq", 10_000);
        assertThatThrownBy(() -> tree.add("/sites", large)).hasMessageContainingAll("/sites/a", "rule seq ", "shorten");
        tree.with(CommitOptions.standard().ignoreRules()).add("/sites", large);
        Site edited = large.toBuilder().setVlan(7).build();
        tree.update("/sites/a", edited);
        tree.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1))).remove("/sites/a");

        tree.confirmations().rollback(tree.head().commit().id().toString());

        assertThat(tree.get("/sites/a")).isEqualTo(edited);
    }
}
