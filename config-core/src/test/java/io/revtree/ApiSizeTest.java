package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The API stays small enough to learn. */
class ApiSizeTest {

    private static List<String> publicTypes(String pack) {
        return MainSource.all().stream()
                .filter(source -> source.text().startsWith("package " + pack + ";")
                        && source.text().contains("\npublic "))
                .map(MainSource::name)
                .toList();
    }

    @Test
    void theMainPackageHasAtMostEightyTypes() {
        assertThat(publicTypes("io.revtree")).contains("ConfigRoot").hasSizeLessThanOrEqualTo(80);
    }

    @Test
    void theRootHasFewerMethodsThanInTheLastRelease() {
        assertThat(Arrays.stream(ConfigRoot.class.getMethods())
                        .filter(method -> method.getDeclaringClass() != Object.class))
                .hasSizeLessThan(163);
    }

    @Test
    void theWildcardImportsOfAProgramHaveNoNameInCommon() {
        assertThat(Stream.of("io.revtree", "io.revtree.store", "io.revtree.status", "io.revtree.reconciler")
                        .flatMap(pack -> publicTypes(pack).stream()))
                .contains("Registration", "KvStores", "Reconciler")
                .doesNotHaveDuplicates();
    }
}
