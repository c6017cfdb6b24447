package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A folder in which a shell has Ansible, and the files of the archive below {@code REVTREE_HOME}. */
final class AnsibleProject {
    final InferShell shell;
    private final Path folder;

    AnsibleProject(Path folder) throws IOException {
        assumeThat(ShellSession.isInstalled("ansible-inventory"))
                .as("ansible-inventory is installed")
                .isTrue();
        this.folder = folder;
        this.shell = new InferShell(folder);
        Path launcher = file("home/bin/revtree", "#!/bin/sh\nexec " + ArchivedCommand.get() + " \"$@\"\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        Files.createSymbolicLink(
                folder.resolve("home/share"), Path.of("../dist").toRealPath());
        file("ansible.cfg", "");
    }

    Path file(String name, String content) {
        return shell.revtree.file(name, content);
    }

    ProgramRun attempt(String script) throws IOException, InterruptedException {
        return ProgramRun.of(
                folder,
                List.of("bash", "-eo", "pipefail", "-c", script),
                Map.of(
                        "PATH",
                        folder.resolve("home/bin") + ":" + System.getenv("PATH"),
                        "HOME",
                        folder.toString(),
                        "REVTREE_HOME",
                        folder.resolve("home").toString(),
                        "REVTREE_STORE",
                        "rocksdb:" + shell.revtree.store(),
                        "ANSIBLE_CONFIG",
                        folder.resolve("ansible.cfg").toString(),
                        "ANSIBLE_REMOTE_TEMP",
                        folder.resolve("remote").toString(),
                        "PYTHONDONTWRITEBYTECODE",
                        "1",
                        "LC_ALL",
                        "C.UTF-8"));
    }

    /** Runs a script that must succeed. */
    ProgramRun run(String script) throws IOException, InterruptedException {
        ProgramRun run = attempt(script);
        assertThat(run.code()).as(run.out() + run.err()).isZero();
        return run;
    }

    /** Converts an inventory, runs the printed commands, and returns the findings. A tree that exists gets only the import. */
    String adopt(String options) throws IOException, InterruptedException {
        boolean isNew = !Files.exists(shell.revtree.store());
        ProgramRun converted = run("rm -rf converted; home/share/ansible/convert " + options + " \"$PWD/converted\"");
        converted
                .out()
                .lines()
                .filter(line -> isNew || line.startsWith("revtree import "))
                .forEach(shell::run);
        return converted.err();
    }

    /** Runs a command of Ansible with the shipped configuration. */
    ProgramRun fromTree(String options, String command) throws IOException, InterruptedException {
        return run("ANSIBLE_CONFIG=home/share/ansible/ansible.cfg REVTREE_INVENTORY='--reveal --key-file net.key "
                + options + "' " + command);
    }
}
