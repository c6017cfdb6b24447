package io.revtree.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests of the scan of a commit's body. */
class JsonCostTest {

    @Test
    void onlyThePathsOfMovesArePricedWithTheirReferrers() {
        String body = """
                {"edits": [{"op": "move", "path": "/a", "to": "/b"}, {"op": "patch", "path": "/", "value": {"to": "x"}},
                  {"to": "/d", "op": "move", "path": "/c"}]}""";
        List<String> edited = new ArrayList<>();
        List<String> moved = new ArrayList<>();

        JsonCost.forEachEditedPath(body.getBytes(UTF_8), edited::add, moved::add);

        assertThat(edited).containsExactly("/a", "/", "/c");
        assertThat(moved).containsExactly("/a", "/c");
    }
}
