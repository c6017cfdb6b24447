package io.revtree.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import com.google.protobuf.Field;
import com.google.protobuf.Option;
import com.google.protobuf.Type;
import io.revtree.ConfigRoot;
import io.revtree.NodeNotFoundException;
import io.revtree.Schema;
import io.revtree.service.TextMatches.Match;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.TextSearch;
import io.revtree.service.root.RootService;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The search for a bare value in keys and leaves. */
class TextSearchTest {

    private final SmallNetwork network = new SmallNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    private List<Match> search(String text, String path) {
        return network.service
                .at(null)
                .search(new TextSearch(text, path, null), 100)
                .items();
    }

    /** Reads a tree of protobuf's own type Type, whose fields are children with a key of two parts, and can hold an Any. */
    private static void read(Type.Builder content, Consumer<TreeState> reader) {
        Schema schema = Schema.builder(Type.getDescriptor())
                .child("google.protobuf.Type.fields", "name", "number")
                .build();
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.builder(store, schema).create(content.build())) {
            reader.accept(new RootService(root, false).at(null));
        }
    }

    @Test
    void aPartOfAKeyOrOfAnyValueIsFoundInAnyCase() {
        assertThat(search("LT-2", "/")).containsExactly(new Match("/devices/olt-2", "id", "olt-2", 1));
        assertThat(search("faro", "/")).containsExactly(new Match("/devices/olt-1", "labels[\"site\"]", "Faro", 1));
        assertThat(search("debug", "/")).extracting(Match::value).containsExactly("DEBUG");
        assertThat(search("10", "/devices/olt-3"))
                .containsExactly(new Match("/devices/olt-3/ports/10", "port_no", "10", 1));
        assertThat(search("rack", "/devices")).extracting(Match::value).containsExactly("r1", "r2", "r3");
    }

    @Test
    void noCharacterIsSpecialAndNamesOfFieldsAreNotValues() {
        assertThat(search("olt.2", "/")).isEmpty();
        assertThat(search("(", "/")).isEmpty();
        assertThat(search("vlan", "/")).isEmpty();
    }

    @Test
    void theLeafThatEqualsTheTextStandsForItsNode() {
        assertThat(search("2", "/devices/olt-2")).containsExactly(new Match("/devices/olt-2", "vlan", "2", 4));
    }

    @Test
    void aLongValueIsCutAroundTheText() {
        network.set("/devices/olt-1", "model=" + "😀".repeat(500) + "-Évora-" + "😀".repeat(500));

        assertThat(search("évora", "/").get(0).value())
                .isEqualTo("…" + "😀".repeat(50) + "-Évora-" + "😀".repeat(50) + "…");
    }

    @Test
    void anAnyAndAKeyOfSeveralFieldsAreSearched() {
        Any packed = Any.pack(Field.newBuilder().setJsonName("02:00:5E:10").build());
        Field.Builder field = Field.newBuilder()
                .setName("uplink")
                .setNumber(7)
                .addOptions(Option.newBuilder().setValue(packed));

        read(Type.newBuilder().addFields(field), state -> {
            assertThat(state.search(new TextSearch("5e:10", "/", null), 9).items())
                    .containsExactly(new Match("/fields/uplink,7", "options[0].value.json_name", "02:00:5E:10", 1));
            assertThat(state.search(new TextSearch("link,7", "/", null), 9).items())
                    .containsExactly(new Match("/fields/uplink,7", "", "uplink,7", 1));
        });
    }

    @Test
    void thePartsOfASearchTogetherHaveEachNodeOnce() {
        List<Match> matches = new ArrayList<>();
        int searched = 0;
        String after = null;
        do {
            TextMatches part = network.service.at(null).search(new TextSearch("1", "/", after), 2);
            matches.addAll(part.items());
            searched += part.searched();
            after = part.after();
        } while (after != null);

        assertThat(matches).hasSize(6).isEqualTo(search("1", "/"));
        assertThat(searched).isEqualTo(14);
    }

    @Test
    @Tag("ci")
    void aPartEndsAtItsBoundOfNodesOrBytesWithoutAMatch() {
        Type.Builder many = Type.newBuilder();
        Type.Builder large = Type.newBuilder();
        for (int i = 0; i < TextMatches.NODES_MAX; i++) {
            many.addFieldsBuilder().setNumber(i);
        }
        for (int i = 0; i < 6; i++) {
            large.addFieldsBuilder().setNumber(i).setJsonName("x".repeat(TextMatches.BYTES_MAX / 4));
        }
        TextSearch search = new TextSearch("absent", "/", null);

        read(
                many,
                state -> assertThat(state.search(search, 9))
                        .isEqualTo(new TextMatches(List.of(), TextMatches.NODES_MAX, "/fields/,9998")));
        read(
                large,
                state -> assertThat(state.search(search, 9)).isEqualTo(new TextMatches(List.of(), 5, "/fields/,3")));
    }

    @Test
    void anEmptyTextAndAnUnknownPlaceAreRefused() {
        assertThatThrownBy(() -> search("", "/"))
                .isInstanceOf(RequestException.class)
                .hasMessageContaining("1 to 500");
        assertThatThrownBy(() -> search("olt", "/devises")).isInstanceOf(NodeNotFoundException.class);
    }
}
