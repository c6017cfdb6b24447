package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each package imports only packages listed before it, so the core can be read from the bottom up. */
@Tag("ci")
class PackageOrderTest {

    /** Packages from the bottom up. {@code io.revtree} is two layers: the values and exceptions, and the front door. */
    private static final List<String> ORDER = List.of(
            "io.revtree.internal.util.memory",
            "io.revtree.internal.util.thread",
            "io.revtree.internal.util.align",
            "io.revtree.internal.util.diff3",
            "io.revtree.internal.util.collection",
            "values and faults",
            "io.revtree.internal.fault",
            "io.revtree.status",
            "io.revtree.folder",
            "io.revtree.spi",
            // Generated classes. Their package names are in stored descriptors.
            "io.revtree.refs",
            "io.revtree.index",
            "io.revtree.ledger",
            "io.revtree.apply",
            "io.revtree.deadline",
            "io.revtree.proposal",
            "io.revtree.internal.proto.json",
            "io.revtree.internal.proto.wire",
            "io.revtree.internal.proto.descriptor",
            "io.revtree.internal.proto.rewrite",
            "io.revtree.internal.proto.key",
            "io.revtree.internal.proto.option",
            "io.revtree.internal.proto.schema",
            "io.revtree.internal.proto.evolution",
            "io.revtree.internal.proto.extension",
            "io.revtree.internal.proto.value",
            "io.revtree.internal.tree.object",
            "io.revtree.internal.tree.prolly",
            "io.revtree.internal.tree.pattern",
            "io.revtree.internal.tree.node",
            "io.revtree.internal.tree.path",
            "io.revtree.internal.tree.diff",
            "io.revtree.internal.tree.merge",
            "io.revtree.internal.tree.walk",
            "io.revtree.internal.tree.inherit",
            "io.revtree.internal.check.rules",
            "io.revtree.internal.check.secrets",
            "io.revtree.internal.check.hooks",
            "io.revtree.internal.check.gate",
            "io.revtree.internal.commit.graph",
            "io.revtree.internal.commit.refs",
            "io.revtree.internal.commit.repository",
            "io.revtree.internal.commit.branch",
            "io.revtree.internal.commit.write",
            "io.revtree.internal.history.index",
            "io.revtree.internal.history.log",
            "io.revtree.internal.history.watch",
            "io.revtree.internal.workflow.records",
            "io.revtree.internal.workflow.lease",
            "io.revtree.internal.workflow.reconciler.call",
            "io.revtree.internal.workflow.reconciler.state",
            "io.revtree.internal.workflow.reconciler.plan",
            "io.revtree.internal.workflow.reconciler.input",
            "io.revtree.internal.workflow.reconciler.settings",
            "io.revtree.internal.workflow.reconciler.stored",
            "io.revtree.internal.workflow.reconciler.due",
            "io.revtree.internal.workflow.reconciler.device",
            "io.revtree.internal.workflow.reconciler.report",
            "io.revtree.internal.workflow.reconciler.fleet",
            "io.revtree.internal.workflow.reconciler.rollout",
            "io.revtree.internal.workflow.reconciler.remedy",
            "io.revtree.internal.workflow.reconciler.edit",
            "io.revtree.internal.workflow.reconciler.ledger",
            "io.revtree.internal.workflow.apply",
            "io.revtree.internal.workflow.deadline",
            "io.revtree.internal.workflow.proposal",
            "io.revtree.internal.upkeep.gc",
            "io.revtree.internal.upkeep.verify",
            "front door");

    private static final Set<String> FRONT_DOOR = Set.of(
            "BranchListeners",
            "CheckedPath",
            "CommitCheck",
            "CommitOptions",
            "Region",
            "ConfigBranch",
            "ConfigDiff",
            "ConfigEvent",
            "ConfigProxy",
            "Committed",
            "ConfigRoot",
            "ConfigSnapshot",
            "ConfigTransaction",
            "ConflictChoices",
            "CoreBridge",
            "DamageTranslatingStream",
            "EffectiveReads",
            "GuardedChange",
            "JsonPatch",
            "Maintenance",
            "Migration",
            "ProposedCommit",
            "Resync",
            "RetriedTransaction",
            "RootBranches",
            "RootParts",
            "Schema",
            "ScheduledPruning",
            "Skipped",
            "SnapshotHistory",
            "StartupMigrations",
            "TreeEditor",
            "TreeView",
            "TypedChanges",
            "TypedEvent",
            "AbstractConfigView");

    /** Classes of {@code io.revtree} that stand beside the cipher which they use. */
    private static final Set<String> KEYS = Set.of("Keyring", "KeyFile");

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.revtree");

    private static boolean ofCore(JavaClass type) {
        return type.getPackageName().startsWith("io.revtree")
                && !type.getPackageName().startsWith("io.revtree.store")
                && !type.getPackageName().startsWith("io.revtree.sample")
                && !type.getPackageName().equals("io.revtree.options")
                && !type.getSimpleName().equals("package-info");
    }

    private static String layer(JavaClass type) {
        if (type.getPackageName().equals("io.revtree.internal.bridge")) {
            boolean isAnswer = type.getName().matches(".*\\.(Reach|OwnTargets|FailureGroup|Fleet|FleetQuery)\\b.*");
            return isAnswer ? "io.revtree.internal.workflow.reconciler.report" : "front door";
        }
        if (type.getName().startsWith("io.revtree.proposal.ProposalRecords")) {
            return "io.revtree.internal.workflow.proposal"; // its name is released
        }
        if (!type.getPackageName().equals("io.revtree")) {
            return type.getPackageName();
        }
        if (type.isRecord() && type.getName().matches("io\\.revtree\\.(Maintenance\\$.*|.*\\$LeafOrigin)")) {
            return "values and faults";
        }
        JavaClass outer = type;
        while (outer.getEnclosingClass().isPresent()) {
            outer = outer.getEnclosingClass().get();
        }
        if (KEYS.contains(outer.getSimpleName())) {
            return "io.revtree.spi";
        }
        return FRONT_DOOR.contains(outer.getSimpleName()) ? "front door" : "values and faults";
    }

    /** The default methods for typed paths belong to the front door. Lower layers only hand out their interfaces. */
    private static boolean isCheckOfTypedPath(JavaClass type, JavaClass target) {
        return type.isInterface() && type.isAssignableTo(ConfigView.class) && target.isEquivalentTo(CheckedPath.class);
    }

    @Test
    void everyPackageIsListed() {
        assertThat(CLASSES.stream().filter(PackageOrderTest::ofCore))
                .isNotEmpty()
                .allSatisfy(type -> assertThat(ORDER).as(type.getName()).contains(layer(type)));
    }

    @Test
    void aPackageImportsOnlyThoseListedBeforeIt() {
        Set<String> upwards = new TreeSet<>();
        for (JavaClass type : CLASSES) {
            if (!ofCore(type)) {
                continue;
            }
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass().getBaseComponentType();
                if (ofCore(target)
                        && ORDER.indexOf(layer(target)) > ORDER.indexOf(layer(type))
                        && !isCheckOfTypedPath(type, target)) {
                    upwards.add(type.getName() + " (" + layer(type) + ") uses " + target.getName() + " ("
                            + layer(target) + ")");
                }
            }
        }
        assertThat(upwards).isEmpty();
    }

    @Test
    void everyListedClassOfTheFrontDoorExists() {
        assertThat(FRONT_DOOR)
                .allSatisfy(name -> assertThat(CLASSES.contain("io.revtree." + name))
                        .as(name)
                        .isTrue());
    }

    @Test
    void theCoreNamesNoStoreEngine() {
        assertThat(CLASSES.stream()
                        .filter(PackageOrderTest::ofCore)
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .map(dependency -> dependency.getTargetClass().getPackageName())
                        .filter(name -> !name.equals("io.revtree.store.internal")) // a part of the persistence API
                        .filter(name -> name.startsWith("io.revtree.store.") || name.startsWith("org.rocksdb")))
                .isEmpty();
    }
}
