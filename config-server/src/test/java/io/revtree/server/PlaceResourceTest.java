package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.examples.access.Device;
import io.revtree.internal.proto.json.JsonCodec;
import org.junit.jupiter.api.Test;

/** The description of a place that the server gives to forms. */
class PlaceResourceTest {

    @Test
    void aPositionNamesItsList() {
        try (ServedNetwork network = new ServedNetwork()) {
            JsonObject position = json(network.get("/v1/schema?path=/notes/1"));

            assertThat(position.get("list").getAsString()).isEqualTo("/notes");
            assertThat(json(network.get("/v1/schema?path=/notes")).has("list")).isFalse();
            assertThat(json(network.get("/v1/schema?path=/devices/olt-01/ports/1"))
                            .has("list"))
                    .isFalse();
        }
    }

    @Test
    void aKeyThatIsDeclaredInCodeIsNamed() {
        try (ServedNetwork site = PageSchema.serve()) {
            JsonObject place = json(site.get("/v1/schema?path=/cables/a"));

            assertThat(place.has("list")).isFalse();
            assertThat(place.getAsJsonArray("fields").get(0).toString()).contains("\"key\":true", "READ_ONLY");
            assertThat(place.getAsJsonArray("fields").get(6).toString()).contains("shielded", "\"wraps\":\"bool\"");
        }
    }

    @Test
    void aFieldNamesTheContainersThatItsValuesReferToAtAnyDepth() {
        try (ServedNetwork campus = CampusTree.serve("");
                ServedNetwork site = PageSchema.serve()) {
            JsonObject place = json(campus.get("/v1/schema?path=/ports"));

            assertThat(place.toString()).contains("\"key\":[\"id\"]", "\"rules\":true", "\"references\":true");
            assertThat(place.getAsJsonArray("fields"))
                    .filteredOn(field -> field.toString().contains("\"refers_to\":[\"/profiles\"]"))
                    .extracting(field -> field.getAsJsonObject().get("name").getAsString())
                    .containsExactly("profile", "spares", "shifts", "queues", "extra");
            assertThat(site.get("/v1/schema?path=/cables").body()).doesNotContain("rules", "refer");
        }
    }

    @Test
    void everyFieldAcceptsItsExample() {
        try (ServedNetwork network = new ServedNetwork();
                ServedNetwork site = PageSchema.serve()) {
            assertExamplesFit(json(network.get("/v1/schema?path=/devices")), Device.getDescriptor());
            assertExamplesFit(
                    json(site.get("/v1/schema?path=/cables")),
                    PageSchema.SCHEMA.root().findFieldByName("cables").getMessageType());
        }
    }

    private static void assertExamplesFit(JsonObject place, Descriptor type) {
        JsonCodec codec = new JsonCodec(type, PageSchema.SCHEMA.anyTypes());
        for (FieldDescriptor field : type.getFields()) {
            JsonObject described =
                    place.getAsJsonArray("fields").get(field.getIndex()).getAsJsonObject();
            String text = "{\"" + field.getName() + "\": " + described.get("example") + "}";

            assertThat(codec.read(text, type).getAllFields()).as(text).containsKey(field);
        }
    }
}
