package io.revtree.cli.demo;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Opens a URL in the browser of the user's desktop. */
final class DesktopBrowser {

    private DesktopBrowser() {}

    /** Opens a page, if there is a desktop with a browser. */
    static void open(URI page, Map<String, String> environment) {
        List<String> command = new ArrayList<>(opener(environment));
        if (command.isEmpty()) {
            return;
        }
        command.add(page.toString());
        try {
            Process _ = new ProcessBuilder(command)
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            // There is no such program, and the user has the URL.
        }
    }

    /** Returns the program that opens URLs, with its arguments; nothing without a desktop. */
    private static List<String> opener(Map<String, String> environment) {
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        if (system.startsWith("mac")) {
            return List.of("open");
        }
        if (system.startsWith("windows")) {
            return List.of("rundll32", "url.dll,FileProtocolHandler");
        }
        boolean hasDesktop = environment.containsKey("DISPLAY") || environment.containsKey("WAYLAND_DISPLAY");
        return hasDesktop ? List.of("xdg-open") : List.of();
    }
}
