package io.revtree.cli.proto;

import com.google.protobuf.TextFormat;
import io.revtree.Schema;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.service.text.Text;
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
public final class SchemaFolder {

    private static final String SERVICE = "revtree/v1/tree.proto";

    /** The first line of each file, by which the next run knows that it may replace it. */
    private static final String MARK = "// Written by revtree schema --dir, which replaces it.\n";

    private SchemaFolder() {}

    /**
     * Writes files, and replaces those that it wrote before.
     *
     * @param texts the content of the files by their names
     * @param withService whether to add the file of the server's gRPC service
     * @return the names of the written files
     */
    public static Set<String> write(Path folder, Map<String, String> texts, boolean withService) {
        Map<String, String> files = withoutStandardFiles(texts);
        if (withService) {
            files.put(SERVICE, service());
        }
        Path top = folder.toAbsolutePath().normalize();
        for (String name : files.keySet()) {
            if (!top.resolve(name).normalize().startsWith(top)) {
                throw new CommandFault("the schema has a file " + name + ", which would lie outside " + folder
                        + "; --descriptor-set FILE writes all files");
            }
            if (isOfSomebodyElse(top.resolve(name))) {
                throw new CommandFault(folder.resolve(name) + " was not written by this command, and would lose its"
                        + " comments; give --dir another folder, or remove the file");
            }
        }
        files.forEach((name, text) -> {
            Path file = top.resolve(name);
            try {
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                Files.writeString(file, MARK + text);
            } catch (IOException e) {
                throw new CommandFault(folder.resolve(name) + " cannot be written: " + Text.reason(e), e);
            }
        });
        return files.keySet();
    }

    /** Returns the files of a schema by their names. One with options that no .proto text can express is a descriptor set as text. */
    public static Map<String, String> texts(SchemaSources sources, Schema schema) {
        try {
            return withoutStandardFiles(sources.textOf(schema).all());
        } catch (InvalidSchemaException e) {
            return Map.of("descriptor-set.txtpb", TextFormat.printer().printToString(schema.files()));
        }
    }

    /** Returns a copy without protobuf's own files: every compiler has them, and code that is generated from them would hide that of the runtime. */
    private static Map<String, String> withoutStandardFiles(Map<String, String> texts) {
        Map<String, String> files = new LinkedHashMap<>(texts);
        files.keySet().removeIf(name -> name.startsWith("google/protobuf/") && Protoc.STANDARD.contains(name));
        return files;
    }

    private static boolean isOfSomebodyElse(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return !new String(in.readNBytes(MARK.length()), StandardCharsets.UTF_8).startsWith(MARK.strip());
        } catch (IOException e) {
            return false; // it is absent, or the attempt to write it names the cause
        }
    }

    private static String service() {
        try (InputStream file = SchemaFolder.class.getResourceAsStream("/" + SERVICE)) {
            return new String(Objects.requireNonNull(file, SERVICE).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
