package io.revtree.internal.commit.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The name of the user that runs this process, the default author of commits. */
public final class UserName {

    private static final Path PROCESS = Path.of("/proc/self");

    private UserName() {}

    /**
     * Returns the name. In a container, the user often has a number and no name; then it is a variable of the
     * environment, or the number.
     */
    public static String current() {
        return of(System.getProperty("user.name"), System.getenv());
    }

    static String of(@Nullable String property, Map<String, String> environment) {
        for (String name : Arrays.asList(property, environment.get("USER"), environment.get("LOGNAME"))) {
            if (name != null && !name.isBlank() && !name.equals("?")) {
                return name;
            }
        }
        return number();
    }

    private static String number() {
        try {
            return "user " + Files.getAttribute(PROCESS, "unix:uid");
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            return "unknown";
        }
    }
}
