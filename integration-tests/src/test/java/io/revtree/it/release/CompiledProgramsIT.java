package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs programs that were compiled with an earlier release on the classes of this build. */
@DisplayName("Classes compiled with release")
@Tag("ci")
class CompiledProgramsIT {

    @ParameterizedTest(name = "{0}: a program gives the same results")
    @MethodSource("io.revtree.it.release.Release#all")
    void aCompiledProgramGivesTheSameResults(Release release) throws ReflectiveOperationException {
        Class<?> program = release.programs().loadClass("io.revtree.it.release.program.SampleProgram");
        try (KvStore store = KvStores.open("memory:")) {
            Object lines = program.getMethod("apply", KvStore.class)
                    .invoke(program.getConstructor().newInstance(), store);
            assertThat(lines).isEqualTo(release.readLines("program.txt"));
        }
    }

    static Stream<Release> releasesWithOwnStore() {
        return Release.all().stream()
                .filter(release -> release.isLastWith(later -> store(later).equals(store(release))));
    }

    /** Returns the class files of the store and its test. */
    private static List<ByteString> store(Release release) {
        return Zip.read(release.read("programs.jar")).entrySet().stream()
                .filter(file -> file.getKey().matches("io/revtree/store/tck/.*\\.class"))
                .map(file -> ByteString.copyFrom(file.getValue()))
                .toList();
    }

    @ParameterizedTest(name = "{0}: a store keeps the contract")
    @MethodSource("releasesWithOwnStore")
    void aCompiledStoreKeepsTheContract(Release release) throws ReflectiveOperationException {
        Class<?> contract = release.programs().loadClass("io.revtree.store.tck.TinyStoreTest");
        LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(contract))
                .build();
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request, listener);
        TestExecutionSummary summary = listener.getSummary();
        assertThat(summary.getFailures())
                .extracting(failure -> failure.getTestIdentifier().getDisplayName() + ": " + failure.getException())
                .isEmpty();
        assertThat(summary.getTestsSucceededCount()).isPositive();
    }
}
