package io.revtree.server;

import static io.revtree.server.LayeredFleet.COMMIT;
import static io.revtree.server.LayeredFleet.DRY_RUN;
import static io.revtree.server.LayeredFleet.set;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.service.Outcome;
import io.revtree.service.TreeService;
import io.revtree.service.access.Grant;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Passage;
import io.revtree.service.request.WriteOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmptyListsTest {
    private final LayeredFleet fleet;

    EmptyListsTest(@TempDir Path folder) {
        fleet = new LayeredFleet(folder);
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private static final String WARNING =
            " dns: an empty list or map cannot override, so the node inherits the values of ";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PATCH | /v1/tree/hosts/h1           | {"dns":[]}
            PUT   | /v1/tree/hosts/h1?field=dns | []
            PUT   | /v1/tree/hosts/h1           | {"id":"h1","groups":["core"],"dns":[]}
            POST  | /v1/tree/hosts              | {"id":"n","groups":["core"],"dns":[]}
            POST  | /v1/commits                 | {"edits":[{"op":"assign","path":"/hosts/*","where":["id=h1"],"value":["dns=[]"]}]}
            POST  | /v1/commits                 | {"edits":[{"op":"replace","path":"/hosts","value":[{"id":"n","groups":["core"],"dns":[]}]}]}
            PUT   | /v1/tree/?depth=all         | {"groups":[{"id":"core","dns":["b"]}],"hosts":[{"id":"n","groups":["core"],"dns":[]}]}
            """)
    void everyWriteOfAnEmptyListOverInheritedValuesWarns(String method, String path, String body) {
        String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
        JsonObject answer = JsonParser.parseString(
                        fleet.served.send(method, path, type, body).body())
                .getAsJsonObject();
        assertThat(answer.get("advice").toString())
                .containsOnlyOnce(WARNING + "/groups/core")
                .contains("ListValue");
    }

    private static List<String> warnings(Outcome outcome) {
        return outcome.advice().stream()
                .filter(each -> each.isAnyOf(Set.of(AdviceCode.EMPTY_LIST)))
                .map(Advice::text)
                .toList();
    }

    @Test
    void removingTheLastElementWarnsAndNullDoesNot() {
        fleet.commit("/hosts/h1", "dns[+]=own");
        assertThat(warnings(fleet.write(set("/hosts/h1", "dns=null"), DRY_RUN))).isEmpty();
        for (WriteOptions options : List.of(DRY_RUN, COMMIT.by(Passage.PROPOSAL), COMMIT)) {
            assertThat(warnings(fleet.write(set("/hosts/h1", "dns[0]=null"), options)))
                    .singleElement()
                    .asString()
                    .startsWith("/hosts/h1" + WARNING);
        }
    }

    @Test
    void anEmptyListOverNothingIsFine() {
        assertThat(warnings(fleet.commit("/hosts/x", "dns=[]"))).isEmpty();
        assertThat(warnings(fleet.commit("/groups/core", "dns=[]"))).isEmpty();
    }

    @Test
    void theWarningDoesNotTellWhatHiddenLayersHave() {
        TreeService ann = fleet.as("ann", Grant.writing("/hosts/*"));
        for (String host : List.of("/hosts/h1", "/hosts/x")) {
            assertThat(warnings(ann.head("main").write(set(host, "dns=[]"), COMMIT)))
                    .singleElement()
                    .asString()
                    .startsWith(host + WARNING + "its layers");
        }
    }
}
