package io.revtree.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.revtree.ConfigDiff;
import io.revtree.ConfigView;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each package of the service imports only those listed before it, and no request or answer touches a tree. */
@Tag("ci")
class PackageOrderTest {

    private static final String ACCESS = "io.revtree.service.access";
    private static final String AGENT = "io.revtree.service.agent";
    private static final String NOTIFY = "io.revtree.service.notify";
    private static final String FILTER = "io.revtree.service.filter";
    private static final String REVIEW = "io.revtree.service.review";
    private static final String ADVICE = "io.revtree.service.advice";
    private static final String ROOT = "io.revtree.service.root";
    private static final String LIVE = "io.revtree.service.live";

    private static final List<String> ORDER = List.of(
            "io.revtree.service.net",
            "io.revtree.service.yaml",
            "io.revtree.service.proto",
            "io.revtree.service.request",
            "io.revtree.service.bind",
            "io.revtree.service.value",
            ACCESS,
            "io.revtree.service",
            "io.revtree.service.summary",
            "io.revtree.service.operation",
            "io.revtree.service.json",
            "io.revtree.service.client",
            "io.revtree.service.text",
            "io.revtree.service.shape",
            "io.revtree.service.folder",
            "io.revtree.service.git",
            "io.revtree.service.table",
            AGENT,
            FILTER,
            REVIEW,
            NOTIFY,
            ADVICE,
            ROOT,
            LIVE);

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.revtree.service");

    private static Stream<JavaClass> usedBy(JavaClass type) {
        return type.getDirectDependenciesFromSelf().stream()
                .map(use -> use.getTargetClass().getBaseComponentType());
    }

    @Test
    void aPackageImportsOnlyThoseListedBeforeIt() {
        assertThat(CLASSES).isNotEmpty().allSatisfy(type -> {
            int own = ORDER.indexOf(type.getPackageName());
            assertThat(own).as("the place of %s", type.getName()).isNotNegative();
            assertThat(usedBy(type).filter(used -> ORDER.indexOf(used.getPackageName()) > own))
                    .as(type.getName())
                    .isEmpty();
        });
    }

    @Test
    void noRequestOrAnswerLeadsToTheTreeBehindTheService() {
        assertThat(CLASSES.stream()
                        .filter(type -> !List.of(ACCESS, AGENT, NOTIFY, FILTER, REVIEW, ADVICE, ROOT, LIVE)
                                .contains(type.getPackageName()))
                        .flatMap(PackageOrderTest::usedBy))
                .noneMatch(used -> used.isAssignableTo(ConfigView.class) || used.isEquivalentTo(ConfigDiff.class));
    }
}
