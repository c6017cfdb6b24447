package io.revtree.cli.proto;

import io.revtree.cli.terminal.CommandFault;
import io.revtree.service.text.Text;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * The comment in which {@code infer} notes a hash of the names that it has numbered. To protobuf, a new field with the number of a stored
 * one is a renaming. While the hash fits, nobody has renamed a field by hand, so the two only happen to share that number.
 */
public final class InferenceStamp {
    private static final Pattern FIELD =
            Pattern.compile("(?m)(?<=\\s)(\\w++)\\s*+=\\s*+(\\d++)\\s*+[;\\[]|json_name\\s*+=\\s*+(\"[^\"]*+\")");

    private InferenceStamp() {}

    /** Returns the comment for an inferred .proto text. */
    public static String of(String proto) {
        CRC32 hash = new CRC32();
        FIELD.matcher(proto)
                .results()
                .forEach(field -> hash.update(
                        (field.group(1) + "=" + field.group(2) + field.group(3)).getBytes(StandardCharsets.UTF_8)));
        return "// Numbered for a new tree (%08x). For an existing one, use revtree infer --extend."
                .formatted(hash.getValue());
    }

    /** Returns whether a file has the fields that {@code infer} has printed. Types and options may have been edited. */
    public static boolean isIn(Path file) {
        if (!file.toString().endsWith(".proto") || !Files.isRegularFile(file)) {
            return false;
        }
        try {
            String proto = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            return proto.contains(of(proto));
        } catch (IOException e) {
            throw new CommandFault(file + " cannot be read: " + Text.reason(e), e);
        }
    }
}
