package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A search for the name of a class finds that class, and moving it changes nothing for operators. */
class ClassNamesTest {

    private static final List<MainSource> SOURCES = MainSource.all();

    @Test
    void onlyAReleasedNameExistsTwice() {
        Set<String> seen = new HashSet<>();
        assertThat(SOURCES.stream().map(MainSource::name).filter(name -> !seen.add(name)))
                .containsExactly("Registration");
    }

    @Test
    void noLoggerIsNamedAfterAnInternalPackage() {
        assertThat(SOURCES)
                .filteredOn(source -> source.text().startsWith("package io.revtree.internal."))
                .flatMap(source -> source.find("getLogger\\((.*)\\)").toList())
                .isNotEmpty()
                .allMatch(name -> name.matches("\"io\\.revtree\\.(?!internal).*"));
    }
}
