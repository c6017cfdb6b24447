package io.revtree.service;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The version of this build, and the release that a version belongs to. A command line works only with a server of its release. */
public final class Release {

    /** The version of this build, such as {@code 1.2.0} or {@code 1.2.1-SNAPSHOT}. */
    public static final String VERSION = readVersion();

    private Release() {}

    /** Returns the release of a version: its first two numbers, such as {@code 1.2}. */
    public static String of(String version) {
        String[] parts = version.split("[.-]", 3);
        return parts.length < 2 ? version : parts[0] + "." + parts[1];
    }

    private static String readVersion() {
        try (InputStream in = Objects.requireNonNull(Release.class.getResourceAsStream("version.txt"), "version.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
