package io.revtree.internal.proto.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import io.revtree.internal.proto.rewrite.MigrationProtos.EnumValue;
import io.revtree.internal.proto.rewrite.MigrationProtos.Place;
import io.revtree.internal.proto.rewrite.MigrationProtos.Step;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mappings that make targets due. */
class MappingKindsTest {

    /** Returns the place of a scalar type, or of an enum with some names. */
    private static Place place(String type) {
        if (!type.contains(" ")) {
            return Place.newBuilder()
                    .setType(FieldDescriptorProto.Type.valueOf("TYPE_" + type).getNumber())
                    .build();
        }
        Place.Builder place = place("ENUM").toBuilder();
        for (String name : type.split(" ", -1)) {
            place.addValues(EnumValue.newBuilder().setName(name).setNumber(place.getValuesCount()));
        }
        return place.build();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NO SSH TELNET | NO SSH       | TELNET=SSH         | true
            NO TELNET SSH | NO SSH       | TELNET=SSH         | true
            NO TELNET     | NO HTTP SSH  | TELNET=SSH         | true
            NO SSH        | NO VIA_SSH   | SSH=VIA_SSH        | false
            NO SSH TELNET | STRING       | TELNET=SSH         | true
            NO SSH        | STRING       | SSH=ssh            | false
            STRING        | NO SSH       | ssh=SSH            | false
            STRING        | NO SSH       | telnet=SSH,ssh=SSH | true
            STRING        | STRING       | a=b                | true
            STRING        | INT32        | 007=7              | false
            STRING        | INT32        | 7=8                | true
            UINT32        | UINT64       | 7=8                | true
            INT32         | BOOL         | 1=true             | false
            """)
    void aMappingReplacesAValueUnlessItOnlySpellsItAnew(String from, String to, String mappings, boolean replaces) {
        Step.Builder step = Step.newBuilder().setFrom(place(from)).setTo(place(to));
        for (String mapping : mappings.split(",", -1)) {
            String[] sides = mapping.split("=", -1);
            step.addMappingsBuilder().setFrom(sides[0]).setTo(sides[1]);
        }

        assertThat(MappingKinds.replaces(step.build(), step.getMappings(0))).isEqualTo(replaces);
    }
}
