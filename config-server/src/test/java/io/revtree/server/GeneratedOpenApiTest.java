package io.revtree.server;

import static org.junit.jupiter.api.Assertions.fail;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The generated parts of {@code openapi.json} are up to date. */
class GeneratedOpenApiTest {

    @Test
    void theDocumentFollowsFromTheRecords() throws IOException {
        Path file = Path.of("src/main/resources/io/revtree/server/openapi.json");
        String present = Files.readString(file);

        String generated = OpenApiGenerator.regenerate(present);

        if (!JsonParser.parseString(generated).equals(JsonParser.parseString(present))) {
            Files.writeString(Path.of("target/openapi.json"), generated);
            fail(
                    "openapi.json differs from the records and their Javadoc; to update it, run: cp config-server/target/openapi.json config-server/"
                            + file);
        }
    }
}
