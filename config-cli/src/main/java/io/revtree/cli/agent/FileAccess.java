package io.revtree.cli.agent;

import io.revtree.cli.terminal.CommandFault;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.Set;

/** The owner, the group and the mode that a written file gets. An empty name stands for that of any new file. */
record FileAccess(String owner, String group, Set<PosixFilePermission> mode) {

    static final FileAccess PRIVATE = new FileAccess("", "", DurableFiles.PRIVATE);

    /** Reads a file with a {@link #text}; a missing one stands for {@link #PRIVATE}. */
    static FileAccess read(Path note) throws IOException {
        if (!Files.exists(note)) {
            return PRIVATE;
        }
        String[] parts = Files.readString(note).strip().split(":", -1);
        if (parts.length != 3 || !parts[2].matches("([r-][w-][x-]){3}")) {
            throw new CommandFault(note + " is damaged; delete it");
        }
        return new FileAccess(parts[0], parts[1], PosixFilePermissions.fromString(parts[2]));
    }

    String owners() {
        return owner + ":" + group;
    }

    String text() {
        return owners() + ":" + PosixFilePermissions.toString(mode) + "\n";
    }

    FileAccess withMode(Set<PosixFilePermission> other) {
        return new FileAccess(owner, group, other);
    }

    /** Returns this mode with the owner and the group of a file, if that has any. */
    FileAccess withOwnersOf(Path file) throws IOException {
        if (!DurableFiles.IS_POSIX || !Files.exists(file)) {
            return this;
        }
        PosixFileAttributes present = Files.readAttributes(file, PosixFileAttributes.class);
        return new FileAccess(present.owner().getName(), present.group().getName(), mode);
    }

    /** Gives the owner and the group to the draft of a file. */
    void giveOwners(Path draft, Path file) throws IOException {
        if (owner.isEmpty() || equals(withOwnersOf(draft))) {
            return;
        }
        UserPrincipalLookupService names = draft.getFileSystem().getUserPrincipalLookupService();
        try {
            DurableFiles.attributes(draft).setGroup(names.lookupPrincipalByGroupName(group));
            DurableFiles.attributes(draft).setOwner(names.lookupPrincipalByName(owner));
        } catch (FileSystemException | UserPrincipalNotFoundException e) {
            throw new CommandFault(
                    file + " cannot keep its owner and group, " + owners()
                            + "; run the agent as root, or as that user and in that group",
                    e);
        }
    }
}
