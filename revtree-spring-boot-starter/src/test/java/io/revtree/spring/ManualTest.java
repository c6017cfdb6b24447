package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigChange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The manual's pages about Spring Boot show code that is compiled: from these tests, or from the example. */
class ManualTest {

    private static final List<Path> COMPILED =
            List.of(Path.of("../revtree-spring-boot-starter/src/test"), Path.of("../examples/inventory-service/src"));

    /** The listener that the page shows. */
    static class LoggingListener {

        private static final Logger log = LoggerFactory.getLogger(LoggingListener.class);

        @ConfigChanged("/adapters/*")
        void logChange(ConfigChange change) {
            log.info("{} {}", change.kind(), change.path());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"guides/spring-boot.md", "guides/spring-deployment.md", "reference/spring-boot.md"})
    void thePageShowsCompiledCode(String page) throws IOException {
        String compiled = COMPILED.stream().map(ManualTest::sources).collect(Collectors.joining());
        List<String> shown = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("../docs", page)))
                .results()
                .flatMap(block -> Stream.of(block.group(1).split("…", -1))) // an ellipsis stands for omitted code
                .map(ManualTest::withoutSpace)
                .toList();
        assertThat(shown).isNotEmpty().allSatisfy(code -> assertThat(compiled).contains(code));
    }

    @Test
    void theGuideToTheClientShowsACompiledBean() {
        String bean = read(Path.of("../docs/guides/client.md"))
                .split("##SpringBoot", -1)[1]
                .split("```java", -1)[1]
                .split("```", -1)[0];
        assertThat(sources(COMPILED.get(0))).contains(bean);
    }

    private static String sources(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .map(ManualTest::read)
                    .collect(Collectors.joining());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return withoutSpace(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String withoutSpace(String code) {
        return code.replaceAll("\\s", "");
    }
}
