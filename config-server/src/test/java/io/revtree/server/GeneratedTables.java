package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables that the code generates for one page of the manual. In the page, a table begins with the line
 * {@code <!-- generated: NAME -->} and ends at the next empty line.
 */
public final class GeneratedTables {

    private static final Pattern TABLE = Pattern.compile("(<!-- generated: (.+) -->\n)(?:.+\n)*");

    private final String header;
    private final Map<String, StringBuilder> tables = new LinkedHashMap<>();

    /** Creates an empty set of tables, all of which have these columns. */
    public GeneratedTables(String... columns) {
        header = row(columns) + "|---".repeat(columns.length) + "|\n";
    }

    /** Appends a row to the table of a name. */
    public void add(String table, String... cells) {
        tables.computeIfAbsent(table, name -> new StringBuilder(header)).append(row(cells));
    }

    /** Returns a cell that lists names as code. */
    public static String code(Stream<String> names) {
        return names.map(name -> "`" + name + "`").collect(Collectors.joining(", "));
    }

    /** Fails unless a page has exactly these tables, and then leaves the renewed page in the module's {@code target}. */
    public void assertInPage(String page) throws IOException {
        Path checkout = Path.of("..").toAbsolutePath().normalize();
        String present = Files.readString(checkout.resolve(page)).replace("\r\n", "\n");
        assertThat(TABLE.matcher(present).results().map(table -> table.group(2)))
                .as("the lines <!-- generated: NAME --> in %s", page)
                .containsExactlyInAnyOrderElementsOf(tables.keySet());

        String renewed = TABLE.matcher(present)
                .replaceAll(table -> Matcher.quoteReplacement(table.group(1) + tables.get(table.group(2))));
        if (!renewed.equals(present)) {
            Path copy = Path.of("target").resolve(Path.of(page).getFileName()).toAbsolutePath();
            Files.writeString(copy, renewed);
            fail(
                    "the tables of %s differ from the code; to update them, run: cp %s %s",
                    page, checkout.relativize(copy), page);
        }
    }

    private static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
