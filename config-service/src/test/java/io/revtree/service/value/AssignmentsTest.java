package io.revtree.service.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.Schema;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.request.RequestException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests for the syntax of assignments. */
class AssignmentsTest {

    private final JsonCodec json = new JsonCodec(Network.getDescriptor());

    private final Schema schema = Schema.of(Network.getDescriptor());

    @Test
    void dotsSetFieldsOfSubMessages() {
        MaskedValues fields = Assignments.toSet(
                        List.of("config.log_level=DEBUG", "config.retries=0", "vendor=Söhne & Co = 1"),
                        Adapter.getDefaultInstance(),
                        schema)
                .update();
        assertThat(json.line(fields.message()))
                .isEqualTo("{\"vendor\":\"Söhne & Co = 1\",\"config\":{\"log_level\":\"DEBUG\",\"retries\":0}}");
        assertThat(fields.mask().getPathsList()).containsExactly("config.log_level", "config.retries", "vendor");
    }

    @Test
    void listsMapsAndMessagesAreJsonAndNullClearsAField() {
        MaskedValues fields =
                assign("labels={\"site\": \"Faro\"}", "vlan=null", "installed=2026-01-02T03:04:05Z", "vendor=null");
        assertThat(json.line(fields.message()))
                .contains(
                        "\"labels\":{\"site\":\"Faro\"}",
                        "\"installed\":\"2026-01-02T03:04:05Z\"",
                        "\"vendor\":\"null\"");
        assertThat(fields.mask().getPathsList()).containsExactly("labels", "vlan", "installed", "vendor");
    }

    @Test
    void wrongAssignmentsAreRefused() {
        assertMalformed("FIELD=VALUE", "vlan");
        assertMalformed("FIELD=VALUE", "=5");
        assertMalformed("twice", "vlan=5", "vlan=6");
        assertThatThrownBy(() -> assign("colour=red"))
                .hasMessageStartingWith("access.Device has no field colour; it has id, ");
        assertThatThrownBy(() -> assign("vlan.x=red")).hasMessageContaining("vlan: is a single value");
        assertThatThrownBy(() -> assign("vlan=many"))
                .hasMessage("vlan: \"many\" is not a whole number from 0 to 4294967295");
        assertThatThrownBy(() -> assign("labels={")).hasMessageStartingWith("labels: the JSON ends too early");
    }

    private void assertMalformed(String problem, String... assignments) {
        assertThatThrownBy(() -> assign(assignments))
                .hasMessageContaining(problem)
                .isInstanceOfSatisfying(
                        RequestException.class,
                        e -> assertThat(e.reason()).isEqualTo(RequestException.Reason.MALFORMED));
    }

    private MaskedValues assign(String... assignments) {
        return Assignments.toSet(List.of(assignments), Device.getDefaultInstance(), schema)
                .update();
    }
}
