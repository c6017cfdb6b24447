package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogLevelsTest {

    private static final String REVTREE = "org.slf4j.simpleLogger.log.io.revtree";

    private final Properties system = new Properties();

    @ParameterizedTest
    @ValueSource(strings = {"serve", "reconcile push", "--color never serve"})
    void aServiceLogsAllWarningsAndEachRollback(String line) {
        LogLevels.choose(system, line.split(" ", -1));

        assertThat(system).containsEntry(REVTREE, "warn").containsEntry(REVTREE + ".deadline", "info");
    }

    @Test
    void otherCommandsStayQuiet() {
        LogLevels.choose(system, "tag", "serve");

        assertThat(system).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {REVTREE, "org.slf4j.simpleLogger.defaultLogLevel"})
    void theLevelOfTheUserWins(String property) {
        system.setProperty(property, "debug");

        LogLevels.choose(system, "serve");

        assertThat(system).isEqualTo(Map.of(property, "debug"));
    }
}
