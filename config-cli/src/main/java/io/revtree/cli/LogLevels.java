package io.revtree.cli;

import java.util.Properties;
import java.util.stream.Stream;

/**
 * The log levels of a run. A service logs all warnings of Revtree, and each rollback. Other commands report in their own words, and keep
 * the levels of {@code simplelogger.properties}.
 */
final class LogLevels {

    private static final String PREFIX = "org.slf4j.simpleLogger.";

    private LogLevels() {}

    /** Adds the settings for a command to the system properties, before the first logger exists. The user's own settings win. */
    static void choose(Properties system, String... args) {
        String command = Stream.of(args).filter(Revtree::isCommand).findFirst().orElse("");
        if (!command.equals("serve") && !command.equals("reconcile")) {
            return;
        }
        if (!system.containsKey(PREFIX + "defaultLogLevel")
                && system.putIfAbsent(PREFIX + "log.io.revtree", "warn") == null) {
            system.putIfAbsent(PREFIX + "log.io.revtree.deadline", "info");
        }
        if (command.equals("reconcile")) {
            // Its lines name the reconciler. In serve, the logger tells the audit log from the requests.
            system.putIfAbsent(PREFIX + "showLogName", "false");
        }
    }
}
