package io.revtree.cli;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Archives and folders as maps from the relative names of their files to the contents. */
final class ZipFiles {

    private ZipFiles() {}

    static SortedMap<String, byte[]> read(Path archive) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(archive)) {
            return readFolder(zip.getPath("/"));
        }
    }

    static SortedMap<String, byte[]> readFolder(Path folder) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(folder.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        return files;
    }

    static void unpack(Path archive, Path folder) throws IOException {
        for (Map.Entry<String, byte[]> file : read(archive).entrySet()) {
            Files.write(privateFile(folder.resolve(file.getKey())), file.getValue());
        }
    }

    /** Creates a file for its owner alone, as keys and tokens require. A script is executable. */
    static Path privateFile(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.setPosixFilePermissions(
                Files.createFile(file),
                PosixFilePermissions.fromString(file.toString().endsWith(".sh") ? "rwx------" : "rw-------"));
    }

    static void write(Path archive, SortedMap<String, byte[]> files) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTime(0);
                zip.putNextEntry(entry);
                zip.write(file.getValue());
            }
        }
    }
}
