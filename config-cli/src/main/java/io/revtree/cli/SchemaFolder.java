package io.revtree.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Writes the .proto files of a schema to a folder, from which a compiler generates the code of a client. */
final class SchemaFolder {

    private static final String SERVICE = "revtree/v1/tree.proto";

    private SchemaFolder() {}

    /**
     * Writes files, and replaces those that exist. Protobuf's own files are left out: every compiler has them, and code
     * that is generated from them would hide that of the runtime.
     *
     * @param texts the content of the files by their names
     * @param withService whether to add the file of the server's gRPC service
     * @return the names of the written files
     */
    static Set<String> write(Path folder, Map<String, String> texts, boolean withService) {
        Map<String, String> files = new LinkedHashMap<>(texts);
        files.keySet().removeIf(name -> name.startsWith("google/protobuf/") && Protoc.STANDARD.contains(name));
        if (withService) {
            files.put(SERVICE, service());
        }
        Path top = folder.toAbsolutePath().normalize();
        for (String name : files.keySet()) {
            if (!top.resolve(name).normalize().startsWith(top)) {
                throw new CommandFault("the schema has a file " + name + ", which would lie outside " + folder
                        + "; --descriptor-set FILE writes all files");
            }
        }
        files.forEach((name, text) -> {
            Path file = top.resolve(name);
            try {
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                Files.writeString(file, text);
            } catch (IOException e) {
                throw new CommandFault(folder.resolve(name) + " cannot be written: " + Text.reason(e), e);
            }
        });
        return files.keySet();
    }

    private static String service() {
        try (InputStream file = SchemaFolder.class.getResourceAsStream("/" + SERVICE)) {
            return new String(Objects.requireNonNull(file, SERVICE).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
