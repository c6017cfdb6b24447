package io.revtree.scenarios;

import io.revtree.ConfigRoot;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Gives the tests of a class their stages, and closes them. */
final class Stages implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {

    private final List<Stage> open = new ArrayList<>();
    private @Nullable Path folder;
    private @Nullable Stage sample;
    private @Nullable Stage ruled;
    private @Nullable Stage sealed;
    private @Nullable Stage inheriting;

    /**
     * Returns a new copy of the sample tree, until the end of the test.
     *
     * @param settings the settings of the program that serves it
     */
    Stage next(UnaryOperator<ConfigRoot.Builder> settings) {
        return untilEndOfTest(Objects.requireNonNull(sample).copy(settings));
    }

    /** Returns a new copy of the tree {@link Stage#withRules with rules}, until the end of the test. */
    Stage nextWithRules(UnaryOperator<ConfigRoot.Builder> settings) {
        if (ruled == null) {
            ruled = Stage.withRules(Objects.requireNonNull(folder));
        }
        return untilEndOfTest(ruled.copy(settings));
    }

    /** Returns a new copy of the tree {@link Stage#withSecrets with secrets}, until the end of the test. */
    Stage nextWithSecrets() {
        if (sealed == null) {
            sealed = Stage.withSecrets(Objects.requireNonNull(folder));
        }
        return untilEndOfTest(sealed.copy(UnaryOperator.identity()));
    }

    /** Returns a new copy of the tree {@link Stage#withHeirs with heirs}, until the end of the test. */
    Stage nextWithHeirs() {
        if (inheriting == null) {
            inheriting = Stage.withHeirs(Objects.requireNonNull(folder));
        }
        return untilEndOfTest(inheriting.copy(UnaryOperator.identity()));
    }

    /** Returns a copy of another tree, until the end of the test. */
    Stage copyOf(KvStore store) {
        return untilEndOfTest(Stage.copyOf(store, Objects.requireNonNull(folder), UnaryOperator.identity()));
    }

    private Stage untilEndOfTest(Stage stage) {
        open.add(stage);
        return stage;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        System.setProperty("org.slf4j.simpleLogger.log.io.revtree.server.requests", "warn");
        System.setProperty("org.slf4j.simpleLogger.log.io.revtree.server.audit", "warn");
        folder = Files.createTempDirectory("scenarios");
        sample = Stage.sample(folder);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        open.forEach(Stage::close);
        open.clear();
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        Objects.requireNonNull(sample).close();
        Stream.of(ruled, sealed, inheriting).filter(Objects::nonNull).forEach(Stage::close);
        // Classes with a common base share this extension.
        ruled = null;
        sealed = null;
        inheriting = null;
        try (Stream<Path> files = Files.walk(Objects.requireNonNull(folder))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
