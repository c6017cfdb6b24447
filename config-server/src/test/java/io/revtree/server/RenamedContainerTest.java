package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Keyring;
import io.revtree.service.access.Grant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rights on a branch whose stored schema has an earlier name for a container. */
class RenamedContainerTest {

    private static final String KNOWN = "/sites/b/switches/s0";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallerWhoSeesAPartOfTheContainerAddsAndReplacesChildren(boolean inherits, @TempDir Path folder)
            throws IOException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        List<String> layers = inherits ? List.of("/sites/b") : List.of();
        Grant grant = new Grant(layers, List.of("/sites/b/switches/*"), layers, List.of(), Grant.ALL_BRANCHES);
        RandomRules rules = new RandomRules(List.of(grant), List.of());
        try (Twin twin = new Twin(Keyring.generate(folder.resolve("tree.key")), inherits)) {
            twin.root()
                    .put(
                            "/sites/b",
                            EstateTree.as(
                                    EstateTree.EARLIER_ROOT
                                            .findFieldByName("sites")
                                            .getMessageType(),
                                    EstateTree.joined(
                                            "/sites/b", new TreeMap<>(Map.of(KNOWN, EstateTree.keyOnly(KNOWN))))));
            twin.root().branch("old", "main");
            twin.upgradeSchema();
            twin.serve(rules, tokens, Map.of(RandomRules.CALLER, tokens.add(RandomRules.CALLER, Role.WRITE)));

            TwinClient.Answer answer = twin.send(
                    RandomRules.CALLER,
                    RequestLine.of("POST /v1/tree/sites/b/switches branch=old body={\"id\":\"new\"}"));

            assertThat(answer.status()).as(answer.text()).isEqualTo("201");
            assertThat(twin.send(RandomRules.CALLER, RequestLine.of("GET /v1/schema path=/sites/b/switches at=old")))
                    .matches(TwinClient.Answer::isSuccess);
            String replacement =
                    "{\"edits\":[{\"op\":\"replace\",\"path\":\"/sites/b/switches\",\"value\":[{\"id\":\"s1\"}]}]}";
            twin.root().branch("older", "old~1");
            assertThat(twin.send(
                            RandomRules.CALLER, RequestLine.of("POST /v1/commits branch=older body=" + replacement)))
                    .matches(TwinClient.Answer::isSuccess);
        }
    }
}
