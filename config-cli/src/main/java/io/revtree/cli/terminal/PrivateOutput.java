package io.revtree.cli.terminal;

import io.revtree.service.text.Text;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;

/** Protection of the file that the user's shell has opened for stdout, before plain secrets are written to it. */
public final class PrivateOutput {

    private static final Path STDOUT = Path.of("/dev/stdout");

    private static final Set<PosixFilePermission> OF_OWNER = PosixFilePermissions.fromString("rwx------");

    private PrivateOutput() {}

    /**
     * Takes all rights to the file of stdout from group and others. A terminal or a pipe stays as it is, and so does a file on
     * a system without POSIX permissions.
     *
     * @throws CommandFault if others keep a right
     */
    public static void restrict(Terminal terminal) {
        try {
            if (terminal.out() instanceof FileOutputStream stream
                    && stream.getFD().equals(FileDescriptor.out)
                    && Files.isRegularFile(STDOUT)) {
                Set<PosixFilePermission> rights = new HashSet<>(Files.getPosixFilePermissions(STDOUT));
                if (rights.retainAll(OF_OWNER)) {
                    Files.setPosixFilePermissions(STDOUT, rights);
                }
            }
        } catch (IOException e) {
            throw new CommandFault(
                    "others can read the file that stdout goes to, and it cannot be made private (" + Text.reason(e)
                            + "); write to a file of your own",
                    e);
        }
    }
}
