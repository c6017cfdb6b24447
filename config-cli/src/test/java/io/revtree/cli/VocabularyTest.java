package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * One idea has one word in messages, the web interface and the manual: a deadline <em>rolls back</em>, and a person <em>reverts</em> a
 * commit or <em>undoes</em> a value.
 */
class VocabularyTest {

    private static final Path PROJECT = Path.of("..");

    private static final Pattern SYNONYM = Pattern.compile(
            "(?i)\\b(tak(e|es|en|ing)|took|puts?|putting)(\\s+(?!and\\b|or\\b)[\\w${}.()'-]+){0,3}\\s+back\\b");
    private static final Pattern JAVA_COMMENT = Pattern.compile("(?ms)^\\s*/\\*.*?\\*/|\\s// [^\\n]*");
    private static final Pattern JOINT_OF_LITERALS = Pattern.compile("\"\\s*\\+\\s*\"");

    /** The files with a value that stores hold or that scripts compare, which stays as it was released. */
    private static final Set<String> WITH_RELEASED_VALUE = Set.of("ProposalRecords.java", "DeadlineLines.java");

    @Test
    void noTextForUsersTakesOrPutsAnythingBack() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : texts()) {
            String name = file.getFileName().toString();
            if (!WITH_RELEASED_VALUE.contains(name)) {
                SYNONYM.matcher(words(file)).results().forEach(match -> found.add(name + ": " + match.group()));
            }
        }

        assertThat(found).as("write roll back, revert, undo or restore instead").isEmpty();
    }

    private static String words(Path file) throws IOException {
        String text = Files.readString(file);
        return file.toString().endsWith(".java")
                ? JOINT_OF_LITERALS
                        .matcher(JAVA_COMMENT.matcher(text).replaceAll(""))
                        .replaceAll("")
                : text.replace("`taken back`", ""); // the manual quotes the released value
    }

    private static List<Path> texts() throws IOException {
        List<Path> texts = new ArrayList<>(List.of(PROJECT.resolve("README.md")));
        for (String folder : List.of(
                "docs",
                "config-cli/src/main",
                "config-core/src/main",
                "config-reconciler/src/main",
                "config-server/src/main",
                "config-service/src/main")) {
            try (Stream<Path> files = Files.walk(PROJECT.resolve(folder))) {
                files.filter(file -> file.toString().matches(".*\\.(java|js|md|proto)"))
                        .forEach(texts::add);
            }
        }
        return texts;
    }
}
