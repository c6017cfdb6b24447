package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A search for the name of a class finds that class, also from ARCHITECTURE.md, and moving it changes nothing for operators. */
class ClassNamesTest {

    private static final List<MainSource> SOURCES = MainSource.all();

    @Test
    void noNameExistsTwice() {
        Set<String> seen = new HashSet<>();
        assertThat(SOURCES.stream().map(MainSource::name).filter(name -> !seen.add(name)))
                .isEmpty();
    }

    @Test
    void noLoggerIsNamedAfterAnInternalPackage() {
        assertThat(SOURCES)
                .filteredOn(source -> source.text().startsWith("package io.revtree.internal."))
                .flatMap(source -> source.find("getLogger\\((.*)\\)").toList())
                .isNotEmpty()
                .allMatch(name -> name.matches("\"io\\.revtree\\.(?!internal).*"));
    }

    @Test
    void theArchitectureNamesOnlyClassesThatExistAndEveryInternalPackage() throws IOException {
        String page = Files.readString(Path.of("../ARCHITECTURE.md"));
        assertThat(Pattern.compile("`([A-Z][a-z]\\w*)").matcher(page).results().map(match -> match.group(1)))
                .filteredOn(name -> !name.endsWith("Test"))
                .isNotEmpty()
                .isSubsetOf(SOURCES.stream().map(MainSource::name).toList());
        assertThat(page.split("```", -1)[1].split("\\W+", -1))
                .containsAll(SOURCES.stream()
                        .flatMap(source -> source.find("^package io\\.revtree\\.internal.*\\.(\\w+);"))
                        .toList());
    }
}
