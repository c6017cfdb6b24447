package io.revtree.cli.proto;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.compiler.PluginProtos;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.proto.json.ForeignCharacter;
import io.revtree.service.text.Text;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The protobuf compiler: the one that {@code REVTREE_PROTOC} names, else the one that this jar carries for its platform,
 * else the {@code protoc} on the PATH. Only the real compiler keeps what it does not know, such as custom options.
 *
 * <p>The parser wire-schema, in pure Java, fails on Revtree's options, and supports neither groups nor editions.
 */
public final class Protoc {

    private static final long SECONDS_MAX = 60;
    private static final int FAULTS_MAX = 20;

    /** Folder of the sources in the work folder. */
    private static final String SOURCES = "protos";

    private static final Pattern FOREIGN_BYTE =
            Pattern.compile("(" + SOURCES + "/(.+):(\\d+)):\\d+: Interpreting non ascii codepoint \\d+\\.");

    /** The only standard file that is there as a class alone. */
    private static final String PLUGIN = "google/protobuf/compiler/plugin.proto";

    /** Files that every .proto file can import. */
    static final List<String> STANDARD = List.of(
            "google/protobuf/any.proto",
            "google/protobuf/api.proto",
            PLUGIN,
            "google/protobuf/cpp_features.proto",
            "google/protobuf/descriptor.proto",
            "google/protobuf/duration.proto",
            "google/protobuf/empty.proto",
            "google/protobuf/field_mask.proto",
            "google/protobuf/go_features.proto",
            "google/protobuf/java_features.proto",
            "google/protobuf/json_enumvalue_options.proto",
            "google/protobuf/json_options.proto",
            "google/protobuf/source_context.proto",
            "google/protobuf/struct.proto",
            "google/protobuf/timestamp.proto",
            "google/protobuf/type.proto",
            "google/protobuf/wrappers.proto",
            "revtree/options.proto",
            "revtree/merge.proto",
            "revtree/rules.proto");

    private static final String OTHER_TEMPORARY =
            "name another folder with -Djava.io.tmpdir=DIR (REVTREE_JAVA_OPTS passes it to ./revtree)";

    private final Map<String, String> environment;

    public Protoc(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * Compiles files with all that they import, custom options included.
     *
     * @param compiled files that the sources may import besides
     */
    FileDescriptorSet compile(ProtoSources sources, FileDescriptorSet compiled) {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir", "/tmp"));
        if (!Files.isDirectory(temporary)) {
            throw new CommandFault(
                    "the folder for temporary files, " + temporary + ", does not exist; " + OTHER_TEMPORARY);
        }
        try {
            Path work = Files.createTempDirectory(temporary, "revtree-protoc").toAbsolutePath();
            try {
                return compile(sources, compiled, work);
            } finally {
                delete(work);
            }
        } catch (IOException e) {
            throw new CommandFault(
                    "the .proto files cannot be compiled in the folder for temporary files, " + temporary + ": "
                            + Text.reason(e) + "; " + OTHER_TEMPORARY,
                    e);
        }
    }

    private FileDescriptorSet compile(ProtoSources sources, FileDescriptorSet compiled, Path work) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(compiler(work));
        command.add("--include_imports");
        command.add("--descriptor_set_out=schema.desc");
        command.add("--proto_path=" + SOURCES);
        copyStandard(work.resolve(SOURCES));
        sources.copyTo(work.resolve(SOURCES));
        FileDescriptorSet.Builder others = compiled.toBuilder();
        if (sources.needs(PLUGIN)) {
            others.addFile(PluginProtos.getDescriptor().toProto());
        }
        if (others.getFileCount() > 0) {
            Files.write(work.resolve("others.desc"), others.build().toByteArray());
            command.add("--descriptor_set_in=others.desc");
        }
        // A path in the folder of sources never begins with - or @, as a name may.
        sources.names().forEach(name -> command.add(SOURCES + "/" + name));
        command.addAll(sources.standardNames());
        run(command, work, sources);
        // Without a registry of extensions, annotations stay as unknown fields, where the schema looks for them.
        return FileDescriptorSet.parseFrom(Files.readAllBytes(work.resolve("schema.desc")));
    }

    private static void run(List<String> command, Path work, ProtoSources sources) throws IOException {
        Path errors = work.resolve("errors");
        Process process;
        try {
            process = new ProcessBuilder(command)
                    .directory(work.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(errors.toFile())
                    .start();
        } catch (IOException e) {
            String temporary = command.get(0).startsWith(work.toString())
                    ? "; the folder for temporary files may not be mounted noexec: " + OTHER_TEMPORARY + ". Otherwise"
                    : ";";
            throw new CommandFault(
                    "the protobuf compiler " + command.get(0) + " does not start (" + e.getMessage() + ")" + temporary
                            + " set REVTREE_PROTOC to one that does, or give --schema a FileDescriptorSet (.desc)",
                    e);
        }
        try {
            process.getOutputStream().close();
            if (!process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
                throw new CommandFault("the protobuf compiler took over " + SECONDS_MAX + " s and was ended");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFault("interrupted while the .proto files were compiled", e);
        } finally {
            process.destroyForcibly();
        }
        if (process.exitValue() != 0) {
            throw new CommandFault(complaint(errors, sources));
        }
    }

    /** Returns the faults that the compiler found, each with the path by which the user knows the file. */
    private static String complaint(Path errors, ProtoSources sources) throws IOException {
        List<String> lines = new String(Files.readAllBytes(errors), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.isBlank() && !line.contains(": warning: "))
                .map(line -> shown(withCharacter(line, sources), sources))
                .distinct()
                .toList();
        if (lines.isEmpty()) {
            return "the protobuf compiler failed without a message";
        }
        return String.join("; ", lines.subList(0, Math.min(lines.size(), FAULTS_MAX)))
                + (lines.size() > FAULTS_MAX ? " (and " + (lines.size() - FAULTS_MAX) + " more)" : "");
    }

    /** Names the character in a fault for which the compiler has only the number of a byte. */
    private static String withCharacter(String line, ProtoSources sources) {
        Matcher fault = FOREIGN_BYTE.matcher(line);
        return fault.matches()
                ? fault.group(1) + ": "
                        + ForeignCharacter.problem(
                                sources.foreignCharacter(fault.group(2), Integer.parseInt(fault.group(3))))
                : line;
    }

    private static String shown(String line, ProtoSources sources) {
        String shown = line.startsWith(SOURCES + "/") ? line.substring(SOURCES.length() + 1) : line;
        for (String name : sources.names()) {
            if (shown.startsWith(name + ":")) {
                shown = sources.shown(name) + shown.substring(name.length());
            }
            shown = shown.replace("\"" + name + "\"", "\"" + sources.shown(name) + "\"");
        }
        return shown;
    }

    private String compiler(Path work) throws IOException {
        String named = environment.get("REVTREE_PROTOC");
        if (named != null && !named.isEmpty()) {
            // The compiler runs in another folder.
            return named.contains("/") || named.contains(File.separator)
                    ? Path.of(named).toAbsolutePath().toString()
                    : named;
        }
        String platform = platform(System.getProperty("os.name", ""), System.getProperty("os.arch", ""));
        try (InputStream carried = Protoc.class.getResourceAsStream("/io/revtree/cli/protoc/" + platform + ".exe")) {
            if (carried != null) {
                Path file = work.resolve("protoc.exe");
                Files.copy(carried, file);
                if (!file.toFile().setExecutable(true)) {
                    throw new CommandFault(file + " cannot be made executable; set REVTREE_PROTOC to a protoc");
                }
                return file.toString();
            }
        }
        for (String directory : environment.getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            for (String name : List.of("protoc", "protoc.exe")) {
                Path file = Path.of(directory, name).toAbsolutePath();
                if (!directory.isEmpty() && Files.isExecutable(file) && Files.isRegularFile(file)) {
                    return file.toString();
                }
            }
        }
        throw new CommandFault("this jar has no protobuf compiler for " + platform
                + ", and there is no protoc on the PATH; install one, set REVTREE_PROTOC to it,"
                + " or give --schema a FileDescriptorSet (protoc --include_imports --descriptor_set_out=FILE.desc)");
    }

    /** Returns the name of a platform as the compiler's own artifacts spell it. */
    public static String platform(String osName, String osArch) {
        String os = osName.toLowerCase(Locale.ROOT);
        String system = os.startsWith("linux")
                ? "linux"
                : os.startsWith("mac") ? "osx" : os.startsWith("windows") ? "windows" : os.replaceAll("[^a-z0-9]", "");
        String arch = osArch.toLowerCase(Locale.ROOT);
        return system + "-"
                + switch (arch) {
                    case "amd64", "x86_64", "x86-64" -> "x86_64";
                    case "aarch64", "arm64" -> "aarch_64";
                    default -> arch.replaceAll("[^a-z0-9]", "");
                };
    }

    private static void copyStandard(Path directory) throws IOException {
        for (String name : STANDARD) {
            if (name.equals(PLUGIN)) {
                continue;
            }
            try (InputStream content = Protoc.class.getResourceAsStream("/" + name)) {
                if (content == null) {
                    throw new IOException(name + " is missing from this jar");
                }
                Path file = directory.resolve(name);
                Files.createDirectories(file.getParent());
                Files.copy(content, file);
            }
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
