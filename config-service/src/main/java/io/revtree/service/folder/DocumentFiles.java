package io.revtree.service.folder;

import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.text.Format;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputFaults;
import io.revtree.service.text.InputListener;
import io.revtree.service.text.Text;
import io.revtree.service.text.TextInput;
import io.revtree.service.value.FileText;
import io.revtree.service.value.ParsedValue;
import io.revtree.service.yaml.YamlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The reader of directories that have no manifest, and one YAML or JSON file for each child of a container. It collects the errors of
 * all files. They quote no value, since the files can have secrets that no schema marks yet. Not thread-safe.
 */
public final class DocumentFiles {
    /** A comment that tells a program the kind of its file. */
    private static final Pattern DIRECTIVE = Pattern.compile("#(!|[a-z]++-[a-z-]++\\s*\\n|# template:)");

    private final List<String> withMarkup = new ArrayList<>();
    private final InputFaults faults = new InputFaults();
    private final InputListener listener;
    private final Runnable progress;

    /**
     * The file of a child.
     *
     * @param file the file
     * @param segment its name as a segment of a path, in which commas separate the parts of a key
     * @param text its text, in which an empty file is an object without members
     */
    public record ChildFile(Path file, String segment, JsonSource text) {

        /** Returns the text with the fields of a type at its top. Each call of its {@code parse} gives the same object. */
        public JsonSource asNode(Descriptor type) {
            JsonSource node = FileText.asNode(text, type);
            if (!(node.parse() instanceof JsonObject members)) {
                throw new InvalidJsonException(
                        node.positionOf("$"),
                        "a file in a directory is one node, so its top level must be a mapping; put the content below a name such as"
                                + " items, or give a list of nodes as a file by itself");
            }
            return new ParsedValue(node, members, "$");
        }
        /** Returns the name as a key of at most so many parts, without escapes. */
        public List<String> key(int parts) {
            return Stream.of(segment.split(",", parts))
                    .map(part -> ConfigPath.decode(part, part))
                    .toList();
        }
    }

    /** Creates a reader that tells a listener of its progress and its errors. */
    public DocumentFiles(InputListener listener) {
        this.listener = listener;
        this.progress = listener.counter("read so far"); // no total follows
    }

    /** Returns the files and subdirectories of a directory by name, without hidden ones. */
    public static List<Path> entries(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> !entry.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new InputException(directory + " cannot be read: " + Text.reason(e), e);
        }
    }

    /** Returns whether a path is a file with the ending of YAML or JSON. */
    public static boolean isDocument(Path entry) {
        return FileNames.withoutEnding(entry.toString()) != null && Files.isRegularFile(entry);
    }

    /** Passes the {@linkplain #isDocument documents} of one directory to a reader, one at a time. */
    public void readChildren(List<Path> files, Consumer<ChildFile> reader) {
        Map<String, Path> bySegment = new HashMap<>();
        for (Path file : files) {
            read(file, text -> {
                String segment = segmentOf(file);
                Path other = bySegment.putIfAbsent(segment, file);
                if (other != null) {
                    throw new InputException(
                            "it has the same key as " + other.getFileName() + "; rename or remove one of them");
                }
                boolean isEmpty = text instanceof YamlText yaml && yaml.isEmpty();
                reader.accept(new ChildFile(file, segment, isEmpty ? JsonSource.ofJson("{}") : text));
            });
        }
    }

    private static String segmentOf(Path file) {
        String name = Objects.requireNonNull(
                FileNames.withoutEnding(file.getFileName().toString()));
        if (name.indexOf('\uFFFD') >= 0) {
            throw new InputException("its name cannot be decoded; set LC_ALL=C.UTF-8, or rename the file");
        }
        return Objects.requireNonNullElse(FileNames.segmentOf(name), ConfigPath.encode(name));
    }

    /** Passes the text of a file to a reader, and keeps the error of either. */
    public void read(Path file, Consumer<JsonSource> reader) {
        String name = file.toString();
        try {
            String text = TextInput.read(file);
            if (hasMarkup(text)) {
                withMarkup.add(name);
            }
            reader.accept(source(name, text));
        } catch (InvalidJsonException e) {
            faults.add(name, e.unquoted());
        } catch (InputException | ConfigException e) {
            faults.add(name, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            faults.add(name, "it cannot be read: " + Text.reason(e));
        }
        progress.run();
    }

    /** Returns the text of a file in the syntax of its ending. A blank file is YAML, in which it has no document. */
    static JsonSource source(String name, String text) {
        return (text.isBlank() ? Format.YAML : Format.ofFile(name)).source(text);
    }

    /** Returns whether a text has a comment or a tag which its program may need, and which is not a part of its data. */
    public static boolean hasMarkup(String text) {
        return text.contains("!!binary") || DIRECTIVE.matcher(text).lookingAt();
    }

    /** Returns the files that were read with such markup. */
    public List<String> withMarkup() {
        return withMarkup;
    }

    /** Returns whether a file has a member for which its type has no field. */
    public boolean lacksFields() {
        return faults.lacksFields();
    }

    /** Reports the errors of all files, if there are any, and throws an {@link InputException} that ends with the consequence. */
    public void refuseErrors(String subject, String consequence) {
        faults.refuse(subject, listener, "; " + consequence);
    }
}
