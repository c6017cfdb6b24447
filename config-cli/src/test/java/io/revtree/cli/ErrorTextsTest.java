package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The main code of all modules neither searches nor rewrites the words of Revtree's own errors, so that a better sentence breaks nothing.
 * An error carries data instead. The search goes by names within one file, and does not follow calls.
 */
class ErrorTextsTest {

    /** The classes that read the errors of other software, which has no codes for them. */
    private static final Set<String> OF_THIRD_PARTIES = Set.of(
            "CassandraFaults",
            "ConsulFaults",
            "CsvTable", // FastCSV
            "EtcdFaults",
            "ErrorReply",
            "JedisChannel",
            "PostgresFaults",
            "RedisFaults",
            "RocksDbFaults",
            "ErrorReporter", // picocli
            "KvStores", // the JVM
            "Probe", // CEL
            "Protoc",
            "TlsSettings", // the JDK and Netty
            "YamlEvents"); // SnakeYAML

    /** The classes that work on such a text without relying on its words. */
    private static final Set<String> INDEPENDENT_OF_WORDS = Set.of(
            "CommitInfo", // the message of a commit
            "DeadlineLines", // avoids saying "rolled back" twice
            "FastImport", // the message of a commit
            "FaultList", // looks for the id of an object
            "InputFaults", // limits the length
            "LiveConnector", // cuts the text out of its JSON
            "Patterns", // shows a placeholder instead of the key that stood in for it
            "RequestException", // removes the path, which it has as data
            "StoreAddress"); // shows a URL as the user gave it

    /** The classes that write a part of a commit's message in a fixed form, and read it again, since no other field is stored for it. */
    private static final Set<String> OF_STORED_MESSAGES = Set.of("Listing", "RevertCheck", "UndoTrailer");

    private static final String SOURCE =
            "(?:\\b(?:getMessage|getLocalizedMessage|getDescription|problem|reason|remedy)\\(\\)|\"detail\")";
    private static final String OPERATION =
            "\\)*\\s*\\.(?:contains|startsWith|endsWith|matches|indexOf|lastIndexOf|substring|split|replace\\w*)\\(";
    private static final Pattern VARIABLE = Pattern.compile("(?:String|var) (\\w+) =[^;]*" + SOURCE);

    @Test
    @Tag("ci")
    void onlyTheListedClassesTakeTheTextOfAnErrorApart() throws IOException {
        Set<String> found = new TreeSet<>();
        try (DirectoryStream<Path> modules =
                Files.newDirectoryStream(Path.of(".."), "{config,store,revtree-spring}-*")) {
            for (Path module : modules) {
                for (Path file : sourcesIn(module.resolve("src/main/java"))) {
                    if (takesApart(Files.readString(file))) {
                        found.add(file.getFileName().toString().replace(".java", ""));
                    }
                }
            }
        }

        assertThat(found)
                .isNotEmpty()
                .isSubsetOf(Stream.of(OF_THIRD_PARTIES, INDEPENDENT_OF_WORDS, OF_STORED_MESSAGES)
                        .flatMap(Set::stream)
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "String.valueOf(e.getMessage())\n.replace(old, better)",
                "String words = e.getMessage(); NAME.matcher(words)",
                "text(answer, \"detail\").startsWith(known)",
                "problem.split(separator)"
            })
    void theSearchFinds(String code) {
        assertThat(takesApart(code)).isTrue();
    }

    private static boolean takesApart(String code) {
        StringBuilder names = new StringBuilder("message|problem|detail|reason|remedy");
        VARIABLE.matcher(code).results().forEach(variable -> names.append('|').append(variable.group(1)));
        String text = "(?:" + SOURCE + "|\\b(?:" + names + ")\\b(?!\\())";
        return Pattern.compile(text + OPERATION + "|\\.matcher\\([\\w.(\\s]*" + text)
                .matcher(code)
                .find();
    }

    private static List<Path> sourcesIn(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }
}
