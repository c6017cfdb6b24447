package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.Yaml;

/** A shell with a folder {@code config}, whose directories were there before the tree, and are read by another program. */
final class FolderShell {

    final InferShell shell;
    private final Path folder;

    FolderShell(Path folder) {
        this.folder = folder;
        this.shell = new InferShell(folder);
    }

    /** Returns the documents as a reader of YAML 1.1 has them, without empty ones. */
    static List<Object> parsed(String yaml) {
        List<Object> documents = new ArrayList<>();
        new Yaml().loadAll(yaml).forEach(documents::add);
        documents.removeIf(document -> document == null);
        return documents;
    }

    /** Runs a command in which {@code @} stands for the working directory. */
    Result attempt(String line) {
        return shell.attempt(line.replace("@", folder + "/"));
    }

    Result run(String line) {
        return shell.run(line.replace("@", folder + "/"));
    }

    void write(String name, String text) {
        shell.revtree.file(name, text);
    }

    String read(String name) {
        try {
            return Files.readString(folder.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Imports a directory of the folder, and makes the folder as the guide says. */
    void adopt(String directory, String container) {
        shell.adopt(folder.resolve("config/" + directory).toString());
        run("revtree export --dir @config --split '" + container + "/*' --force");
    }

    Result export() {
        return run("revtree export --dir @config");
    }

    String nativeForm(String path) {
        return run("revtree export --native --format yaml " + path).out();
    }

    void assertNoPlan() {
        Result plan = run("revtree plan @config --exact --prune --exit-code");
        assertThat(plan.err()).doesNotContain("differ");
    }
}
