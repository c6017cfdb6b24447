package io.revtree;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Java file of the product, in any module, for tests of rules that span modules.
 *
 * @param name the simple name of its class
 */
record MainSource(String module, String name, String text) {

    static List<MainSource> all() {
        List<MainSource> all = new ArrayList<>();
        try (DirectoryStream<Path> modules = Files.newDirectoryStream(Path.of(".."), "{config-*,store-*,*-starter}")) {
            for (Path module : modules) {
                try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
                    for (Path file : files.toList()) {
                        String name = file.getFileName().toString();
                        if (name.matches("\\w+\\.java")) {
                            all.add(new MainSource(
                                    module.getFileName().toString(),
                                    name.replace(".java", ""),
                                    Files.readString(file)));
                        }
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all;
    }

    /** Returns the first group of each match of a regular expression. */
    Stream<String> find(String regex) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
    }

    @Override
    public String toString() {
        return name + " of " + module;
    }
}
