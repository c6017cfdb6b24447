package io.revtree.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Search;
import io.revtree.service.table.TableFile;
import io.revtree.service.table.TableImport;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputListener;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random tables and conditions are read or refused, and never end in another exception. */
class TableFuzzTest {

    private static final List<String> PARTS = List.of(
            "id",
            "vlan",
            "labels",
            "ports",
            "installed",
            "vendor_settings",
            "config",
            "endpoints",
            "_path",
            "/devices/olt-1",
            "/notes/",
            "/",
            ".",
            "[",
            "]",
            "[*]",
            "[+]",
            "\"",
            "'",
            ",",
            ",",
            ";",
            "\t",
            "\n",
            "\n",
            " ",
            "=",
            "!",
            "<",
            ">",
            "~",
            "\\",
            "%",
            "(",
            "{",
            "0",
            "1E+11",
            "null",
            "é");
    private static final long SEED = Long.getLong("revtree.seed", 1);

    private final SmallNetwork network = new SmallNetwork();
    private final TreeHead head = network.service.head(null);
    private final Random random = new Random(SEED);

    @AfterEach
    void close() {
        network.close();
    }

    private void assertReadOrRefused(List<String> beginnings, Consumer<String> read) {
        int accepted = 0;
        for (int i = 0; i < 4_000; i++) {
            String text = beginnings.get(i % beginnings.size())
                    + random.ints(random.nextInt(8), 0, PARTS.size())
                            .mapToObj(PARTS::get)
                            .collect(Collectors.joining());
            try {
                read.accept(text);
                accepted++;
            } catch (RuntimeException e) {
                assertThat(e)
                        .as("seed %d: %s", SEED, text)
                        .isInstanceOfAny(RequestException.class, InputException.class);
            }
        }
        assertThat(accepted).isPositive();
    }

    @Test
    @Tag("ci")
    void anyTableIsReadOrRefused() {
        InputListener silent = new InputListener(done -> rows -> {}, errors -> {});
        assertReadOrRefused(
                List.of("", "id,", "id,vlan,labels,installed\n", "_path,", "_path,id\n"),
                text -> new TableImport(
                                new TableFile("table", ByteString.copyFromUtf8(text), null, List.of()),
                                head,
                                text.startsWith("_") ? "/" : "/devices",
                                false)
                        .edits(silent));
    }

    @Test
    @Tag("ci")
    void anyConditionIsTestedOrRefused() {
        assertReadOrRefused(
                List.of("", "vlan", "id~", "labels.", "installed<", "vendor_settings.", "config.endpoints"),
                text -> assertThat(head.find(new Search("/**", List.of(text), null)))
                        .doesNotHaveDuplicates());
    }
}
