package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the scripts of the page can be read from the bottom up. Dynamic imports and those of types count too. */
class ScriptOrderTest {

    /** Folders from the bottom up. */
    private static final List<String> ORDER = List.of(
            "data/", // JSON values and texts, without the server or the document
            "client/", // requests and URLs; draws nothing
            "lit/", // the library of templates, which the build adds
            "widgets/", // values, dialogs and other parts of all views
            "changes/", // differences, conflicts and violations
            "workflows/", // reconcilers, deadlines and proposals
            "fleet/", // the overview, with its picture of all targets
            "editing/", // forms, editors and the dialog that commits
            "layers/", // inherited values and heirs
            "views/", // the tree, its history, searches and branches
            ""); // the frame: navigation, header and login

    private static final int FILES_MAX = 20;
    private static final Path SCRIPTS = Path.of("src/main/resources/io/revtree/server/page");
    private static final Pattern IMPORT = Pattern.compile("\\b(?:from|import)[\\s(]*['\"`]([\\w./-]+\\.js)['\"`]");

    /** Returns the imports of each script. All names are relative to the folder of the page. */
    static Map<String, List<String>> imports() throws IOException {
        Map<String, List<String>> imports = new TreeMap<>();
        try (Stream<Path> files = Files.walk(SCRIPTS)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".js")).toList()) {
                URI script = SCRIPTS.toUri().relativize(file.toUri());
                imports.put(
                        script.toString(),
                        IMPORT.matcher(Files.readString(file))
                                .results()
                                .map(found -> script.resolve(found.group(1)).toString())
                                .toList());
            }
        }
        return imports;
    }

    private static String folderOf(String script) {
        return script.substring(0, script.lastIndexOf('/') + 1);
    }

    @Test
    void everyFolderIsListedAndSmall() throws IOException {
        assertThat(imports().keySet().stream().collect(Collectors.groupingBy(ScriptOrderTest::folderOf)))
                .allSatisfy((folder, scripts) -> {
                    assertThat(folder).isIn(ORDER);
                    assertThat(scripts).hasSizeLessThanOrEqualTo(FILES_MAX);
                });
    }

    @Test
    void aFolderImportsOnlyThoseListedBeforeIt() throws IOException {
        imports().forEach((script, imported) -> {
            List<String> allowed = ORDER.subList(0, ORDER.indexOf(folderOf(script)) + 1);
            assertThat(imported)
                    .filteredOn(one -> !allowed.contains(folderOf(one)))
                    .as("imports of %s from higher folders", script)
                    .isEmpty();
        });
    }

    @Test
    void thePageReachesEveryScriptWithoutACycle() throws IOException {
        Map<String, List<String>> imports = imports();
        Set<String> reached = new HashSet<>();

        visit("page.js", imports, new ArrayList<>(), reached);

        assertThat(reached).containsAll(imports.keySet());
    }

    private static void visit(
            String script, Map<String, List<String>> imports, List<String> importers, Set<String> reached) {
        assertThat(importers).as("a cycle of imports").doesNotContain(script);
        if (reached.add(script)) {
            importers.add(script);
            imports.getOrDefault(script, List.of()).forEach(one -> visit(one, imports, importers, reached));
            importers.remove(script);
        }
    }
}
