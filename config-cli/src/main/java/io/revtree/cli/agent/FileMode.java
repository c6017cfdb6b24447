package io.revtree.cli.agent;

import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The value of {@code --mode}. */
record FileMode(Set<PosixFilePermission> permissions) {

    /** The reader of octal modes. The owner must be able to read, since the agent compares and copies its file. */
    static final class Octal implements ITypeConverter<FileMode> {
        @Override
        public FileMode convert(String text) {
            if (!text.matches("0?[4-7][0-7]{2}")) {
                throw new TypeConversionException("write three octal digits that let the owner read, such as 640");
            }
            int bits = Integer.parseInt(text, 8);
            StringBuilder letters = new StringBuilder();
            for (int i = 0; i < 9; i++) {
                letters.append((bits >> (8 - i) & 1) == 0 ? '-' : "rwx".charAt(i % 3));
            }
            return new FileMode(PosixFilePermissions.fromString(letters.toString()));
        }
    }
}
