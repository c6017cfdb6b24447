package io.revtree.internal.workflow.reconciler.stored;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.revtree.ledger.LedgerProtos.Alarm;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Plan;
import io.revtree.ledger.LedgerProtos.Staging;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each stored fact of a reconciler has one class that writes it. */
@Tag("ci")
class LedgerOwnersTest {

    private static final String CODECS = LedgerRecords.class.getPackageName();
    private static final String RECONCILER = CODECS.substring(0, CODECS.lastIndexOf('.'));
    private static final Pattern WRITE = Pattern.compile("(?:set|clear|addAll|add)(\\w+?)(?:Value)?|get(\\w+)Builder");

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.revtree.internal");

    private static Stream<JavaClass> reconciler() {
        return CLASSES.stream().filter(type -> type.getPackageName().startsWith(RECONCILER));
    }

    private static boolean isGenerated(JavaClass type) {
        return type.getPackageName().equals(Header.class.getPackageName());
    }

    private static boolean isGeneratedBuilder(JavaClass type) {
        return isGenerated(type) && type.getSimpleName().equals("Builder");
    }

    /** Notifications read the stored alarms as they are. */
    @Test
    void onlyTheCodecsKnowTheGeneratedMessages() {
        assertThat(CLASSES.stream()
                        .filter(type -> !type.getPackageName().equals(CODECS))
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(use -> isGenerated(use.getTargetClass())
                                && !use.getTargetClass().isEquivalentTo(Alarm.class))
                        .map(Dependency::getDescription))
                .isEmpty();
    }

    @Test
    void noBuilderIsKeptOrLeavesTheCodecs() {
        assertThat(reconciler().flatMap(type -> type.getFields().stream()))
                .isNotEmpty()
                .noneMatch(field -> isGeneratedBuilder(field.getRawType()));
        assertThat(reconciler()
                        .flatMap(type -> type.getCodeUnits().stream())
                        .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC)))
                .noneMatch(method ->
                        method.getAllInvolvedRawTypes().stream().anyMatch(LedgerOwnersTest::isGeneratedBuilder));
    }

    @Test
    void eachFieldOfTheHeaderHasOneWriter() {
        assertOneWriterForEachField(Header.Builder.class, Header.getDescriptor(), "staging");
        assertOneWriterForEachField(Staging.Builder.class, Staging.getDescriptor(), "plan");
        assertOneWriterForEachField(Plan.Builder.class, Plan.getDescriptor(), "");
    }

    /** @param shared the field that only holds the fields of several owners */
    private static void assertOneWriterForEachField(Class<?> builder, Descriptor message, String shared) {
        Map<String, Set<String>> writers = new HashMap<>();
        reconciler()
                .flatMap(type -> type.getMethodCallsFromSelf().stream())
                .filter(call -> call.getTargetOwner().isEquivalentTo(builder))
                .forEach(call -> {
                    Matcher write = WRITE.matcher(call.getName());
                    if (write.matches()) {
                        String field = Objects.requireNonNullElse(write.group(1), write.group(2));
                        writers.computeIfAbsent(field.toLowerCase(Locale.ROOT), first -> new HashSet<>())
                                .add(call.getOriginOwner().getSimpleName());
                    }
                });
        for (FieldDescriptor field : message.getFields()) {
            boolean isTable = field.getOptions().getSerializedSize() > 0; // the only option is that of a child node
            if (!field.getName().equals(shared)) {
                assertThat(writers.getOrDefault(field.getName().replace("_", ""), Set.of()))
                        .as(field.getFullName())
                        .hasSize(isTable ? 0 : 1);
            }
        }
    }

    @Test
    void onlyItsOwnClassCanAssignAField() {
        assertThat(reconciler()
                        .filter(type -> !type.getModifiers().contains(JavaModifier.PRIVATE))
                        .flatMap(type -> type.getFields().stream())
                        .filter(field -> Collections.disjoint(
                                field.getModifiers(), Set.of(JavaModifier.PRIVATE, JavaModifier.FINAL)))
                        .map(JavaMember::getFullName))
                .isEmpty();
    }
}
