package io.revtree.upgrade;

import static org.assertj.core.api.Assertions.linesOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** Devices that are files, with the driver and the check of their reconciler. Both scripts record what they do in one journal. */
final class Switches {

    /** The lock ends with the call's process, even if that is killed. */
    private static final String DRIVER = """
            #!/bin/sh
            set -eu
            set -- $(jq -r '.wanted | .name, .value')
            exec 9>"$1.lock"
            flock -n 9 || echo "two calls overlap at $1" >>journal
            echo "$RELEASE calls $1 with $2" >>journal
            if [ -e "$1.hangs" ]; then
                rm "$1.hangs"
                exec tail -f /dev/null
            fi
            echo "$2" >"$1"
            """;

    private static final String CHECK = """
            #!/bin/sh
            echo "$RELEASE checks" $(sed 's,.*/,,' | sort) >>journal
            """;

    private final Path folder;

    Switches(Path folder) throws IOException {
        this.folder = folder;
        List.of("jq", "flock").forEach(Processes::installed);
        for (Path script : List.of(
                Files.writeString(folder.resolve("driver"), DRIVER),
                Files.writeString(folder.resolve("check"), CHECK))) {
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        }
    }

    /** Lets the next call for a switch run until it is killed. */
    void hangNextCall(String name) throws IOException {
        Files.createFile(folder.resolve(name + ".hangs"));
    }

    boolean hasHung(String name) {
        return Files.notExists(folder.resolve(name + ".hangs"));
    }

    void clearJournal() throws IOException {
        Files.delete(folder.resolve("journal"));
    }

    List<String> journal() {
        return linesOf(folder.resolve("journal"));
    }

    int value(String name) throws IOException {
        return Integer.parseInt(Files.readString(folder.resolve(name)).strip());
    }
}
