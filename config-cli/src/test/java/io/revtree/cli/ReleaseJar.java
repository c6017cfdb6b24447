package io.revtree.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.revtree.EarlierLibrary;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Writer of the jar with only Revtree's own classes and resources, which {@link EarlierLibrary} runs. */
final class ReleaseJar {

    private static final Pattern TEST_SCOPE = Pattern.compile(".*(/test-classes|-tests\\.jar|/examples/[^/]+/[^/]+)");
    private static final Pattern OWN = Pattern.compile("(io/revtree|revtree|access)/.*|simplelogger\\.properties");
    private static final Pattern BUNDLED = Pattern.compile("io/revtree/(cli/protoc|server/page/(lit|ace))/.*");

    private ReleaseJar() {}

    /** Writes the jar from the class path of the command line. */
    static void write(String classPath, Path jar) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            Path path = Path.of(entry);
            if (entry.isEmpty() || TEST_SCOPE.matcher(entry).matches() || EarlierLibrary.isThirdParty(path)) {
                continue;
            }
            Map<String, byte[]> module = Files.isDirectory(path) ? ZipFiles.readFolder(path) : ZipFiles.read(path);
            module.forEach((name, content) -> {
                if (name.startsWith("META-INF/services/")) {
                    files.merge(name, content, ReleaseJar::joinLines);
                } else if (OWN.matcher(name).matches() && !BUNDLED.matcher(name).matches()) {
                    files.put(name, content);
                }
            });
        }
        ZipFiles.write(jar, files);
    }

    private static byte[] joinLines(byte[] first, byte[] second) {
        return (new String(first, UTF_8).strip() + "\n" + new String(second, UTF_8)).getBytes(UTF_8);
    }
}
