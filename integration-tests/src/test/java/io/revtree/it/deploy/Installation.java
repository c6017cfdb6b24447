package io.revtree.it.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The archive for this platform, unpacked outside the checkout.
 *
 * @param home the folder that the archive contains
 * @param environment all variables of a user who has followed {@code docs/install.md}
 */
record Installation(Path home, Map<String, String> environment) {

    static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

    /** Unpacks the archive of this checkout into a folder, which also becomes the user's home folder. */
    static Installation unpack(Path folder) throws IOException, InterruptedException {
        return unpack(archive(CHECKOUT), folder);
    }

    static Installation unpack(Path archive, Path folder) throws IOException, InterruptedException {
        Path programs = Files.createDirectory(folder.resolve("my programs"));
        Process tar = new ProcessBuilder("tar", "-xzf", archive.toString(), "-C", programs.toString())
                .redirectErrorStream(true)
                .start();
        assertThat(tar.getInputStream()).isEmpty();
        assertThat(tar.waitFor()).isZero();
        Path home = only(programs, "");
        String java = System.getProperty("java.home");
        return new Installation(
                home,
                Map.of(
                        "PATH",
                        home.resolve("bin") + ":" + java + "/bin:/usr/bin:/bin",
                        "REVTREE_HOME",
                        home.toString(),
                        // No command runs for long enough to gain from the optimizing compiler.
                        "REVTREE_JAVA_OPTS",
                        "-XX:TieredStopAtLevel=1",
                        "HOME",
                        folder.toString(),
                        "XDG_CONFIG_HOME",
                        folder.resolve("settings").toString(),
                        // It is not a folder, so no archive of classes is made in the background.
                        "XDG_CACHE_HOME",
                        "/dev/null"));
    }

    /** Returns the archive for this platform that a checkout has built, and skips the test if there is no such platform. */
    static Path archive(Path checkout) throws IOException {
        String platform =
                System.getProperty("os.name").replace("Linux", "linux").replace("Mac OS X", "macos") + "-"
                        + System.getProperty("os.arch").replace("amd64", "x86_64");
        assumeThat(platform).as("a platform with a .tar.gz").matches("(linux|macos)-(x86_64|aarch64)");
        return archive(checkout, platform + ".tar.gz");
    }

    static Path archive(Path checkout, String ending) throws IOException {
        return only(checkout.resolve("dist/archives/target"), ending);
    }

    private static Path only(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> found =
                    files.filter(file -> file.toString().endsWith(ending)).toList();
            assertThat(found).as("*%s in %s", ending, folder).hasSize(1);
            return found.get(0);
        }
    }
}
