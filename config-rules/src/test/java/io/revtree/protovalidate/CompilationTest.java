package io.revtree.protovalidate;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.Schema;
import io.revtree.protovalidate.samples.ParcelProtos.Parcel;
import io.revtree.protovalidate.samples.PlantProtos.Plant;
import io.revtree.spi.NodeRules;
import io.revtree.spi.RuleCompiler;
import io.revtree.trees.estate.Port;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The rules of single nodes, as the tree gets them. */
class CompilationTest {

    private static Map<String, NodeRules> compile(Message root, String... childFields) {
        return new ProtovalidateCompiler()
                .compile(new RuleCompiler.Source(
                        Schema.of(root).files(),
                        root.getDescriptorForType().getFullName(),
                        Set.of(childFields),
                        Set.of(),
                        Set.of()));
    }

    @Test
    void childrenAreCountedAndNeverListed() {
        NodeRules plant = Objects.requireNonNull(
                compile(Plant.getDefaultInstance(), "values.plant.Plant.racks", "values.plant.Plant.office")
                        .get("values.plant.Plant"));

        assertThat(plant.check(
                        new byte[0],
                        field -> field == Plant.RACKS_FIELD_NUMBER ? Long.MAX_VALUE : 1,
                        new AtomicLong(Integer.MAX_VALUE)))
                .map(breach -> breach.rule() + " " + breach.values())
                .containsExactly("plant.capacity [racks, places]", "repeated.max_items [racks]");
    }

    @Test
    void aChildThatOnlyAnExpressionAsksForIsCounted() {
        NodeRules plant = Objects.requireNonNull(
                compile(Plant.getDefaultInstance(), "values.plant.Plant.office", "values.plant.Plant.drawing")
                        .get("values.plant.Plant"));

        assertThat(plant.counts(Plant.OFFICE_FIELD_NUMBER)).isTrue();
        assertThat(plant.counts(Plant.DRAWING_FIELD_NUMBER)).isFalse();
    }

    @Test
    void aTypeWithoutRulesIsNeverChecked() {
        assertThat(compile(Parcel.getDefaultInstance(), "values.parcel.Parcel.labels"))
                .containsOnlyKeys("values.parcel.Parcel");
    }

    @Test
    void aStringWithoutRulesHidesNoOtherFieldAndMustBeUtf8() {
        NodeRules port =
                Objects.requireNonNull(compile(Port.getDefaultInstance()).get("estate.Port"));
        String note = "4a0161";
        String speed = "2865";

        assertThat(List.of(note, note + speed, speed + note, speed + "4a01ff", "4a0261"))
                .flatMap(hex -> port.check(HexFormat.of().parseHex(hex), field -> 0, new AtomicLong(Integer.MAX_VALUE)))
                .map(NodeRules.Breach::rule)
                .containsExactly("uint32.lte", "uint32.lte", "encoding", "encoding");
    }
}
