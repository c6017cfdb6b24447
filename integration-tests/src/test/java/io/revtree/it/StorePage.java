package io.revtree.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The manual's page of a store, whose examples the tests use. */
public final class StorePage {

    private StorePage() {}

    /** Returns the first group of the first match in a page. Continued lines count as one. */
    public static String find(String store, String pattern) {
        try {
            String page = Files.readString(Path.of("../docs/stores", store + ".md"));
            Matcher match = Pattern.compile(pattern).matcher(page.replaceAll(" *\\\\\n *", " "));
            assertThat(match.find()).as("%s.md has %s", store, pattern).isTrue();
            return match.group(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
