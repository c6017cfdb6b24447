package io.revtree.service.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.revtree.service.Outcome;
import io.revtree.service.TreeService;
import io.revtree.service.request.Advice;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteInput;
import io.revtree.service.table.TableFile;
import io.revtree.service.table.TableImport;
import io.revtree.service.text.InputListener;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The import of tables through a server. */
@Tag("ci")
class ServedTablesTest {
    private static final InputListener SILENT = new InputListener(done -> rows -> {}, errors -> {});

    private final ServedSite site = new ServedSite();

    @AfterEach
    void close() {
        site.close();
    }

    private static TableImport table(TreeService service, int rows, String text) {
        String all = IntStream.range(0, rows)
                .mapToObj(id -> id + "," + text)
                .collect(Collectors.joining("\n", "id,text\n", ""));
        return new TableImport(
                new TableFile("table", ByteString.copyFromUtf8(all), null, List.of()),
                service.head(null),
                "/items",
                false);
    }

    private static Outcome commit(TreeService service, TableImport table) {
        return service.head(null)
                .write(
                        new Write.Edits(table.edits(SILENT), List.of(), null),
                        ServedSite.COMMIT.showing(0).readFrom(new WriteInput(true, List.of(), List.of())));
    }

    @Test
    void theLimitComesBeforeTheRowsAreCheckedAndCountsOnlyChanges() {
        int rows = Write.EDITS_MAX + 1;
        assertThatThrownBy(() -> table(site.remote, rows, "a")).hasMessageContaining("a server takes 10000");

        commit(site.local, table(site.local, rows, "a"));

        assertThat(table(site.remote, rows, "a").edits(SILENT)).isEmpty();
        TableImport changing = table(site.remote, rows, "b");

        assertThatThrownBy(() -> changing.edits(SILENT)).hasMessageContaining("a server takes 10000");
    }

    @Test
    void anOutdatedTableWarns() {
        commit(site.local, table(site.local, 2, "a"));
        site.assign("main", "/items/1", "text=b");
        TableImport old = table(site.remote, 2, "a");

        assertThat(commit(site.remote, old).advice())
                .map(Advice::text)
                .singleElement()
                .asString()
                .contains("by anna at /items/1 text");
    }
}
