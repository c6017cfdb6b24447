package io.revtree.cli.agent;

import com.google.gson.JsonElement;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.service.text.Format;
import io.revtree.service.text.Json;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** The file of {@code --out}. While a program tries a new one, the old one lies beside it, where it survives a kill. Not thread-safe. */
final class WantedFile implements AutoCloseable {
    private final Path file;
    private final Format format;
    private final Path backup;

    /** Stands for the backup if there was no file. A rejected file must not stay for the next start of its service. */
    private final Path absence;

    private final FileChannel lock;

    WantedFile(Path path) throws IOException {
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw new CommandFault(path + " is not a regular file; give --out a file that the agent may replace");
        }
        file = Files.exists(path) ? path.toRealPath() : path.toAbsolutePath(); // a rename would replace a link
        format = Format.ofFile(path.toString());
        backup = DurableFiles.beside(file, "old");
        absence = DurableFiles.beside(file, "none");
        lock = DurableFiles.lock(file);
    }

    /** Returns whether the file is missing or empty. */
    boolean isLost() {
        return file.toFile().length() == 0;
    }

    void backUp() throws IOException {
        restore();
        if (Files.exists(file)) {
            DurableFiles.copy(file, backup);
        } else {
            DurableFiles.write(absence, "");
        }
    }

    void write(JsonElement wanted) throws IOException {
        DurableFiles.write(file, (format == Format.YAML ? Json.yaml(wanted) : wanted.toString()) + "\n");
    }

    void dropBackup() throws IOException {
        DurableFiles.delete(backup);
        DurableFiles.delete(absence);
    }

    /** Puts the backup in place, if there is one. */
    void restore() throws IOException {
        if (Files.exists(backup)) {
            DurableFiles.move(backup, file);
        } else if (Files.exists(absence)) {
            DurableFiles.delete(file);
        }
        dropBackup();
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
