package io.revtree.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.FoundNode;
import io.revtree.service.request.Edit;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Search;
import io.revtree.service.request.Write;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Searches by value, and their continuation after a path. */
class SearchTest {

    private final SmallNetwork network = new SmallNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    private List<String> find(Search search) {
        try (Stream<FoundNode> found = network.service.at(null).find(search)) {
            return found.map(FoundNode::path).toList();
        }
    }

    private List<String> find(String pattern, String... where) {
        return find(new Search(pattern, List.of(where), null));
    }

    @Test
    void aNodeMustHaveAllValuesOfFieldsSubMessagesAndMapEntries() {
        assertThat(find("/devices/*", "labels.site=Porto")).containsExactly("/devices/olt-2", "/devices/olt-3");
        assertThat(find("/devices/*", "labels.site=Porto", "labels.rack=r3")).containsExactly("/devices/olt-3");
        assertThat(find("/devices/*", "labels.site=Porto", "vlan=1")).isEmpty();
        assertThat(find("/devices/*", "labels={\"rack\":\"r1\",\"site\":\"Faro\"}"))
                .containsExactly("/devices/olt-1");
        assertThat(find("/devices/*", "labels={\"site\":\"Faro\"}")).isEmpty();
        assertThat(find("/adapters/*", "config.log_level=DEBUG")).containsExactly("/adapters/xgs");
        assertThat(find("/adapters/*", "config.log_level=ERROR")).isEmpty();
        assertThat(find("/devices/olt-1/ports/*", "admin_state=null")).containsExactly("/devices/olt-1/ports/10");
    }

    @Test
    void anEnumNumberThatTheSchemaLacksIsFound() {
        network.set("/devices/olt-2", "admin_state=77");

        assertThat(find("/devices/*", "admin_state=77")).containsExactly("/devices/olt-2");
    }

    @Test
    void typesWithoutTheFieldArePassedOver() {
        assertThat(find("/**", "vlan=2")).containsExactly("/devices/olt-2");
    }

    @Test
    void aQuestionThatFitsNoTypeIsRefusedEvenWhereThereIsNoNode() {
        assertThatThrownBy(() -> find("/devices/*/flows/*", "priorty=7"))
                .isInstanceOf(RequestException.class)
                .hasMessageContaining("access.Flow has no field priorty");
        assertThatThrownBy(() -> find("/**", "vlan=seven")).hasMessageStartingWith("vlan: ");
        assertThatThrownBy(() -> find("/devices/*", "vlan")).hasMessageContaining("FIELD=VALUE");
    }

    @Test
    void aSearchContinuesAfterAnyNodeWithTheMatchesThatFollowIt() {
        List<String> all = find("/**");
        assertThat(all).hasSize(14);
        for (String pattern :
                List.of("/**", "/*/*", "/devices/*/ports/*", "/devices/olt-2/**", "/**/ports/9", "/health", "/")) {
            List<String> matching = find(pattern);
            for (int i = 0; i < all.size(); i++) {
                List<String> following = all.subList(i + 1, all.size()).stream()
                        .filter(matching::contains)
                        .toList();
                assertThat(find(new Search(pattern, List.of(), all.get(i))))
                        .as("%s after %s", pattern, all.get(i))
                        .isEqualTo(following);
            }
        }
    }

    @Test
    void aSearchContinuesAfterANodeThatIsGone() {
        network.write(Write.Edits.of(new Edit.Remove("/devices/olt-2")));

        assertThat(find(new Search("/devices/*", List.of(), "/devices/olt-2"))).containsExactly("/devices/olt-3");
    }
}
