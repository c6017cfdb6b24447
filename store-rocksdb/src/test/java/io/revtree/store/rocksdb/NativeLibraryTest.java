package io.revtree.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The native library")
@DisabledOnOs(OS.WINDOWS)
@Tag("ci")
class NativeLibraryTest {

    @TempDir
    Path folder;

    /** Unpacks the library if need be, and returns its file, the only one in the cache. */
    private static Path unpack(Path cache) throws IOException {
        Path unpacked = Objects.requireNonNull(NativeLibrary.unpack(cache));
        try (Stream<Path> files = Files.walk(cache)) {
            List<Path> libraries = files.filter(Files::isRegularFile).toList();
            assertThat(libraries)
                    .hasSize(1)
                    .first()
                    .satisfies(file -> assertThat(file.getParent()).isEqualTo(unpacked));
            return libraries.get(0);
        }
    }

    @Test
    @DisplayName("is unpacked once, into a folder that only the user can write")
    void isUnpackedOnce() throws Exception {
        Path cache = folder.resolve("caches/revtree");
        Path library = unpack(cache);
        Object file = Files.getAttribute(library, "unix:ino");
        assertThat(unpack(cache)).isEqualTo(library);
        assertThat(Files.getAttribute(library, "unix:ino")).isEqualTo(file);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(cache)))
                .isEqualTo("rwx------");
    }

    @Test
    @DisplayName("is unpacked again if its file was changed or cut short")
    void aDamagedFileIsReplaced() throws Exception {
        Path library = unpack(folder);
        byte[] content = Files.readAllBytes(library);
        byte[] changed = content.clone();
        changed[content.length / 2]++;
        for (byte[] damaged : List.of(changed, new byte[0])) {
            Files.write(library, damaged);
            assertThat(unpack(folder)).isEqualTo(library).hasBinaryContent(content);
        }
    }

    @Test
    @DisplayName("is not taken from a folder that others can write")
    void othersCannotReplaceIt() throws Exception {
        unpack(folder);
        for (String permissions : List.of("rwxrwx---", "rwx----w-")) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(permissions));
            assertThat(NativeLibrary.unpack(folder)).as(permissions).isNull();
        }
    }

    @Test
    @DisplayName("leaves nothing behind where it cannot be unpacked")
    void failureLeavesNothingBehind() throws Exception {
        Path library = unpack(folder);
        Files.delete(library);
        Files.createDirectories(library.resolve("in the way"));
        assertThatThrownBy(() -> NativeLibrary.unpack(folder)).isInstanceOf(IOException.class);
        assertThat(library.getParent()).isDirectoryContaining(library::equals);
        assertThat(Objects.requireNonNull(library.getParent()).toFile().list()).hasSize(1);
    }

    private WriterProcess startWriter(Path scratch, Path cache) throws IOException {
        return WriterProcess.start(
                "rocksdb:" + folder.resolve("store"), scratch, Map.of("XDG_CACHE_HOME", cache.toString()));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @DisplayName("is loaded from the cache, without another copy in the folder for temporary files")
    void isLoadedFromTheCache() throws Exception {
        Path cache = folder.resolve("cache");
        Path scratch = Files.createDirectory(folder.resolve("scratch"));
        try (WriterProcess writer = startWriter(scratch, cache)) {
            assertThat(writer.next()).isNotNull();
            assertThat(Files.readString(Path.of("/proc", Long.toString(writer.pid()), "maps")))
                    .contains(unpack(cache.resolve("revtree")).toString());
            assertThat(scratch).isEmptyDirectory();
        }
    }

    @Test
    @DisplayName("is unpacked for the process alone where there is no place for a cache")
    void worksWithoutACache() throws Exception {
        Path cache = Files.createFile(folder.resolve("cache"));
        Path scratch = Files.createDirectory(folder.resolve("scratch"));
        try (WriterProcess writer = startWriter(scratch, cache)) {
            assertThat(writer.next()).isNotNull();
            assertThat(scratch).isNotEmptyDirectory();
        }
    }
}
