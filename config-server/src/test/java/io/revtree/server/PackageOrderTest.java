package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the server can be read from the bottom up, and that its requests reach a tree through the service. */
@Tag("ci")
class PackageOrderTest {

    private static final String SERVER = "io.revtree.server";

    /** Packages from the bottom up. */
    private static final List<String> ORDER = List.of(
            SERVER + ".transport",
            SERVER + ".login",
            SERVER + ".policy",
            SERVER + ".watch",
            SERVER + ".http",
            SERVER + ".oidc",
            SERVER + ".schema",
            SERVER + ".message",
            SERVER + ".resource",
            SERVER + ".page",
            SERVER + ".grpc",
            SERVER);

    private static final int FILES_MAX = 20;

    private static final Set<String> VALUES =
            Set.of(Role.class.getName(), Issuer.class.getName(), BrokenAccessFileException.class.getName());

    /** The classes that read or write a tree past the service, or that give access to those. */
    private static final Set<String> LIBRARY = Set.of(
            "io.revtree.ConfigRoot",
            "io.revtree.ConfigBranch",
            "io.revtree.ConfigTransaction",
            "io.revtree.ConfigSnapshot",
            "io.revtree.ConfigDiff",
            "io.revtree.ConfigProxy",
            "io.revtree.store.KvStore");

    private static final List<JavaClass> CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS).importPackages(SERVER).stream()
                    .toList();

    private static List<Dependency> uses(Predicate<JavaClass> isTarget) {
        return CLASSES.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> isTarget.test(use.getTargetClass().getBaseComponentType()))
                .toList();
    }

    private static String outermost(JavaClass type) {
        return type.getName().split("\\$", 2)[0];
    }

    @Test
    void everyPackageIsListedAndSmall() {
        assertThat(CLASSES.stream()
                        .filter(JavaClass::isTopLevelClass)
                        .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting())))
                .containsOnlyKeys(ORDER)
                .allSatisfy((name, files) -> assertThat(files).as(name).isLessThanOrEqualTo(FILES_MAX));
    }

    /** Some plain values, which lower packages use, stand on top because programs know them there. */
    @Test
    void aPackageImportsOnlyThoseListedBeforeIt() {
        assertThat(uses(type -> ORDER.contains(type.getPackageName()) && !VALUES.contains(type.getName())))
                .isNotEmpty()
                .filteredOn(use -> ORDER.indexOf(use.getTargetClass().getPackageName())
                        > ORDER.indexOf(use.getOriginClass().getPackageName()))
                .isEmpty();
    }

    @Test
    void noRequestReachesTheTreePastTheService() {
        assertThat(uses(type -> !type.isRecord() && LIBRARY.contains(outermost(type))).stream()
                        .map(use -> outermost(use.getOriginClass())))
                .containsOnly(SERVER + ".RevtreeServer", SERVER + ".AccessFile", SERVER + ".resource.StoreResource");
    }
}
