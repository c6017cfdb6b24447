package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plain PUT gets no advice about outdated input, unless it asks to fail on some. */
class FailOnTest {

    @Test
    void aPutOfOwnFieldsIsExaminedOnRequest(@TempDir Path folder) {
        LayeredFleet fleet = new LayeredFleet(folder);
        try {
            String older = "{\"id\":\"n\",\"dns\":[\"a\"]}";
            put(fleet, "", older);
            put(fleet, "", "{\"id\":\"n\",\"dns\":[\"b\"]}");

            HttpResponse<String> outdated = put(fleet, "?fail_on=undoes-commit", older);
            HttpResponse<String> empty = put(fleet, "?fail_on=empties-node", "{\"id\":\"n\"}");

            assertThat(outdated.statusCode()).as(outdated.body()).isEqualTo(422);
            assertThat(empty.statusCode()).as(empty.body()).isEqualTo(422);
            assertThat(put(fleet, "", older).body()).contains("committed").doesNotContain("advice");
        } finally {
            fleet.close();
        }
    }

    private static HttpResponse<String> put(LayeredFleet fleet, String query, String body) {
        return fleet.served.send("PUT", "/v1/tree/hosts/n" + query, "application/json", body);
    }
}
