package io.revtree.cli;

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

/** Tests that the shell can be read from the bottom up, and that its commands reach a tree through the service. */
@Tag("ci")
class PackageOrderTest {

    private static final String CLI = "io.revtree.cli";

    /** Packages from the bottom up. */
    private static final List<String> ORDER = List.of(
            CLI + ".terminal",
            CLI + ".format",
            CLI + ".advice",
            CLI + ".proto",
            CLI + ".credentials",
            CLI + ".command",
            CLI + ".login",
            CLI + ".confirm",
            CLI + ".read",
            CLI + ".draft",
            CLI + ".layers",
            CLI + ".infer",
            CLI + ".write",
            CLI + ".load",
            CLI + ".plan",
            CLI + ".proposal",
            CLI + ".refs",
            CLI + ".status",
            CLI + ".edit",
            CLI + ".admin.schema",
            CLI + ".admin.reconcile",
            CLI + ".admin.access",
            CLI + ".admin",
            CLI + ".agent",
            CLI + ".completion",
            CLI + ".demo",
            CLI);

    private static final int FILES_MAX = 20;

    /** The classes that read or write a tree past the service, or that give access to those. */
    private static final Set<String> LIBRARY = Set.of(
            "io.revtree.ConfigRoot",
            "io.revtree.ConfigBranch",
            "io.revtree.ConfigTransaction",
            "io.revtree.ConfigSnapshot",
            "io.revtree.ConfigDiff",
            "io.revtree.ConfigProxy",
            "io.revtree.Maintenance",
            "io.revtree.store.KvStore",
            "io.revtree.store.KvStores",
            "io.revtree.service.root.RootService");

    private static final List<JavaClass> CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS).importPackages(CLI).stream()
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

    @Test
    void aPackageImportsOnlyThoseListedBeforeIt() {
        assertThat(uses(type -> ORDER.contains(type.getPackageName())))
                .isNotEmpty()
                .filteredOn(use -> ORDER.indexOf(use.getTargetClass().getPackageName())
                        > ORDER.indexOf(use.getOriginClass().getPackageName()))
                .isEmpty();
    }

    @Test
    void onlyCommandsThatNeedTheStoreUseTheLibraryPastTheService() {
        assertThat(uses(type -> !type.isRecord() && LIBRARY.contains(outermost(type))).stream()
                        .map(Dependency::getOriginClass)
                        .filter(user -> !user.getPackageName().startsWith(CLI + ".admin"))
                        .map(PackageOrderTest::outermost))
                .containsOnly(CLI + ".command.OpenTree", CLI + ".demo.DemoPage", CLI + ".demo.SimulatedDevices");
    }
}
