package io.revtree.cli;

import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Path;

/** The newest ansible-core of conda-forge, which {@code .ci/provision} installs. */
final class NewestAnsible {

    private static final Path COMMAND = Path.of("/usr/local/bin/newest-ansible");

    private NewestAnsible() {}

    static void assumeInstalled() {
        assumeThat(COMMAND).as("newest-ansible is not installed").exists();
    }

    /** Returns a search path that begins with the folder of its programs, if it is installed. */
    static String before(String searchPath) {
        try {
            return COMMAND.toRealPath().getParent() + ":" + searchPath;
        } catch (IOException e) {
            return searchPath;
        }
    }
}
