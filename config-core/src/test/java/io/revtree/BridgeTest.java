package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Other modules reach the internals of a tree through {@code internal.bridge} alone. They share the exceptions of {@code internal.fault}. */
class BridgeTest {

    /** The JSON codec, nested values, the header of agents and utilities. They lead to no tree. */
    private static final Set<String> SHARED = Set.of(
            "AgentStatement",
            "FieldValues",
            "FileForm",
            "ForeignCharacter",
            "Alteration",
            "InvalidJsonException",
            "JsonCodec",
            "JsonPart",
            "JsonSink",
            "JsonSource",
            "Misspelling",
            "NonStringLiterals",
            "NumberTexts",
            "TextParts",
            "TextPosition",
            "UntypedScalar",
            "ValuePositions",
            "ChangeLines",
            "ChangedLeaf",
            "NestedValue",
            "ShortSecrets",
            "ValueTrace",
            "CommonSubsequence",
            "PagedList",
            "WorkMemory",
            "Retries",
            "SealedText",
            "SecretChanges",
            "SecretProgress",
            "SystemCalls");

    /** The records of a workflow, for the one module that runs it. */
    private static final Map<String, Set<String>> RECORDS = Map.of(
            "config-reconciler",
            Set.of(
                    "LedgerSnapshot",
                    "AgentAssignment",
                    "AgentEdit",
                    "AgentSettings",
                    "Assignment",
                    "SoakedWave",
                    "CallEnding",
                    "CallLimits",
                    "DeclaredReads",
                    "StatementCheck",
                    "AwaitedRequest",
                    "LeaseKeeper",
                    "Ledger",
                    "LedgerEdit",
                    "Read",
                    "InstanceOptions"),
            "config-service",
            Set.of(
                    "DeadlineProtos",
                    "LeaseKeeper",
                    "LedgerProtos",
                    "CommentProtos",
                    "ProposalComments",
                    "ProposalProtos",
                    "ProposalRecords",
                    "ProposedCommits"));

    private static final String INTERNAL =
            "io\\.revtree\\.(?:internal(?!\\.bridge|\\.fault)|apply|deadline|index|ledger|proposal|refs)[a-z0-9.]*\\.([A-Z]\\w*)";

    private static final List<MainSource> SOURCES = MainSource.all();

    private static Stream<MainSource> outsideTheCore() {
        return SOURCES.stream().filter(source -> !source.module().equals("config-core"));
    }

    @Test
    void otherModulesUseOnlyTheBridgeAndTheListedClasses() {
        assertThat(outsideTheCore()
                        .flatMap(source -> source.find(INTERNAL)
                                .filter(used -> !SHARED.contains(used)
                                        && !RECORDS.getOrDefault(source.module(), Set.of())
                                                .contains(used))
                                .map(used -> source + " uses " + used)))
                .isEmpty();
    }

    @Test
    void everyListedClassIsUsed() {
        List<String> used =
                outsideTheCore().flatMap(source -> source.find(INTERNAL)).toList();
        assertThat(used).containsAll(SHARED);
        RECORDS.values().forEach(records -> assertThat(used).containsAll(records));
    }

    @Test
    void noPublicInterfaceIsCastToItsImplementation() {
        Set<String> released = SOURCES.stream()
                .filter(source -> source.find("^(package io\\.revtree(\\.folder|\\.status|\\.spi)?;)")
                                .count()
                        > 0)
                .flatMap(source -> source.find("\npublic interface (\\w+)"))
                .collect(Collectors.toSet());
        Set<String> implementations = SOURCES.stream()
                .filter(source -> !source.text().startsWith("package io.revtree;")
                        && source.find(" " + source.name() + "(?:\\([^)]*\\))?\\s+implements ([^{]*)")
                                .flatMap(Pattern.compile("\\W+")::splitAsStream)
                                .anyMatch(released::contains))
                .map(MainSource::name)
                .collect(Collectors.toSet());

        assertThat(implementations).contains("VisibleReconcilers", "NestedValue");
        assertThat(SOURCES.stream()
                        .flatMap(source -> Stream.concat(
                                        source.find("\\((\\w+)\\)\\s+\\w"), source.find("instanceof (\\w+)"))
                                .filter(implementations::contains)
                                .map(type -> source + " casts to " + type)))
                .as("only a released method that takes a handle back from its caller needs one")
                .containsExactly("BranchWatchers of config-core casts to ListenerRegistration");
    }
}
