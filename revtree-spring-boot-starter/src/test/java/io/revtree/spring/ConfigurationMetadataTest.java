package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests the property metadata that editors show. */
class ConfigurationMetadataTest {

    @Test
    void everyPropertyHasADescription() throws IOException {
        try (InputStream metadata =
                RevtreeProperties.class.getResourceAsStream("/META-INF/spring-configuration-metadata.json")) {
            JsonNode properties = new ObjectMapper()
                    .readTree(Objects.requireNonNull(metadata))
                    .get("properties");
            assertThat(properties.findValuesAsString("name"))
                    .contains(
                            "revtree.url",
                            "revtree.root-type",
                            "revtree.retention.age",
                            "revtree.keep-deadlines",
                            "revtree.serializable",
                            "revtree.key-file",
                            "revtree.reconcilers",
                            "revtree.public-key");
            assertThat(properties)
                    .allSatisfy(
                            property -> assertThat(property.path("description").asString(""))
                                    .as(property.toString())
                                    .isNotEmpty());
        }
    }
}
