package io.revtree.cli.proto;

import io.revtree.cli.terminal.CommandFault;
import io.revtree.service.text.Text;
import io.revtree.service.yaml.Encoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The .proto files of a schema with all that they import, each under one name. The names do not depend on the order of
 * the files or on how their paths are written. An import is looked up in this order:
 *
 * <ol>
 *   <li>in the include folders
 *   <li>among the files that come with the compiler
 *   <li>in the folder that the names of the importing file start from
 *   <li>among the given files, by the end of their paths
 *   <li>in the folders of the given files
 *   <li>among the files of descriptor sets
 *   <li>in the jar of protovalidate, so that a project's own version of that file comes first
 * </ol>
 */
final class ProtoSources {

    private static final String PROTOVALIDATE = "buf/validate/validate.proto";

    private final List<Path> includes;
    private final Set<String> compiled;
    private final List<Path> given = new ArrayList<>();
    private final Map<String, Source> byText = new LinkedHashMap<>();
    private final Deque<Source> unread = new ArrayDeque<>();
    private final Set<String> standard = new TreeSet<>();
    private final Set<String> imported = new TreeSet<>();
    private final List<String> problems = new ArrayList<>();
    private final Map<String, Source> byName = new TreeMap<>();

    /** One file. Files with the same text are one. */
    private static final class Source {

        final Path path;

        /** The file in UTF-8, with a char for each byte. */
        final String text;

        /** The folder that the names of the file's imports start from. */
        final Path folder;

        final Set<String> importedAs =
                new TreeSet<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
        final Map<ProtoImport, Source> imports = new LinkedHashMap<>();
        String name = "";

        Source(Path path, String text, Path folder) {
            this.path = path;
            this.text = text;
            this.folder = folder;
        }
    }

    /**
     * Finds all files.
     *
     * @param files the files that were given
     * @param includes where imports are looked up first
     * @param compiled names of files that are in descriptor sets
     * @throws CommandFault that names all imports that are missing
     */
    ProtoSources(List<Path> files, List<Path> includes, Set<String> compiled) {
        this.includes = includes;
        this.compiled = compiled;
        files.stream().sorted(Comparator.comparing(ProtoSources::absolute)).forEach(given::add);
        for (Path file : given) {
            String own = includeName(file);
            String known = own == null ? standardName(file) : null;
            if (known != null) {
                standard.add(known);
            } else if (own == null) {
                add(file, parent(file));
            } else {
                add(file, folderOf(file, own)).importedAs.add(own);
            }
        }
        readImports();
        if (!problems.isEmpty()) {
            throw new CommandFault(String.join("; ", problems));
        }
        nameAll();
    }

    /** Finds a file that a descriptor set imports and lacks; returns whether there is one. */
    boolean addImported(String name) {
        if (Protoc.STANDARD.contains(name)) {
            return standard.add(name);
        }
        Path file = inIncludes(name);
        Source source = file != null ? add(file, folderOf(file, name)) : bundled(name);
        if (source == null) {
            return false;
        }
        source.importedAs.add(name);
        readImports();
        nameAll();
        return true;
    }

    /** Returns the names of all files but those that come with the compiler. */
    Set<String> names() {
        return byName.keySet();
    }

    /** Returns the names of files to compile that come with the compiler. */
    Set<String> standardNames() {
        return standard;
    }

    /** Returns whether a file that comes with the compiler is needed. */
    boolean needs(String standardName) {
        return standard.contains(standardName) || imported.contains(standardName);
    }

    /** Copies the files to a folder, each to the place that its name says. */
    void copyTo(Path folder) throws IOException {
        for (Source source : byName.values()) {
            StringBuilder text = new StringBuilder(source.text);
            List<ProtoImport> imports = new ArrayList<>(source.imports.keySet());
            imports.sort(Comparator.comparingInt(ProtoImport::from).reversed());
            for (ProtoImport each : imports) {
                String name = Objects.requireNonNull(source.imports.get(each)).name;
                if (!name.equals(each.name())) {
                    text.replace(each.from(), each.to(), bytes(name));
                }
            }
            Path file = folder.resolve(source.name);
            Files.createDirectories(parent(file));
            Files.write(file, text.toString().getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    /** Returns the path by which the user knows a file. */
    String shown(String name) {
        Source source = byName.get(name);
        return source == null ? name : source.path.toString();
    }

    /** Returns the first character of a line that is not ASCII; a question mark if there is none. */
    int foreignCharacter(String name, int line) {
        Source source = byName.get(name);
        String text = source == null
                ? ""
                : source.text.lines().skip(line - 1L).findFirst().orElse("");
        return new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
                .codePoints()
                .filter(c -> c > 0x7f)
                .findFirst()
                .orElse('?');
    }

    private Source add(Path file, Path folder) {
        return add(file, read(file), folder);
    }

    /** Returns the file of protovalidate if that is the name and no descriptor set has it; else null. */
    private @Nullable Source bundled(String name) {
        if (!name.equals(PROTOVALIDATE) || compiled.contains(name)) {
            return null;
        }
        try (InputStream content = ProtoSources.class.getResourceAsStream("/" + name)) {
            return content == null
                    ? null
                    : add(Path.of(name), new String(content.readAllBytes(), StandardCharsets.ISO_8859_1), Path.of(""));
        } catch (IOException e) {
            throw new CommandFault(name + " cannot be read from this jar: " + Text.reason(e), e);
        }
    }

    private Source add(Path file, String text, Path folder) {
        Source known = byText.get(text);
        if (known != null) {
            return known;
        }
        Source source = new Source(file, text, folder);
        byText.put(text, source);
        unread.add(source);
        return source;
    }

    private void readImports() {
        while (!unread.isEmpty()) {
            Source source = unread.remove();
            for (ProtoImport each : ImportLexer.imports(source.text)) {
                Source found = find(each, source);
                if (found != null) {
                    source.imports.put(each, found);
                    found.importedAs.add(each.name());
                }
            }
        }
    }

    /** Returns the file that an import names; null for one that need not be copied, or is missing. */
    private @Nullable Source find(ProtoImport wanted, Source from) {
        String name = wanted.name();
        if (!wanted.isValid()) {
            return null; // The compiler says what is wrong with the name.
        }
        Path file = inIncludes(name);
        if (file != null) {
            return add(file, folderOf(file, name));
        }
        if (Protoc.STANDARD.contains(name)) {
            imported.add(name);
            return null;
        }
        Path beside = from.folder.resolve(name);
        if (Files.isRegularFile(beside)) {
            return add(beside, from.folder);
        }
        for (Path candidate : given) {
            if (absolute(candidate).endsWith(name)) {
                return add(candidate, folderOf(candidate, name));
            }
        }
        for (Path candidate : given) {
            Path there = parent(candidate).resolve(name);
            if (Files.isRegularFile(there)) {
                return add(there, parent(candidate));
            }
        }
        Source bundled = bundled(name);
        if (bundled == null && !compiled.contains(name)) {
            problems.add(missing(wanted, from));
        }
        return bundled;
    }

    private static String missing(ProtoImport wanted, Source from) {
        String problem = "%s:%s: %s is not found; ".formatted(from.path, wanted.line(), wanted.name());
        for (Path above = absolute(from.folder).getParent(); above != null; above = above.getParent()) {
            if (Files.isRegularFile(above.resolve(wanted.name()))) {
                return problem + "--include " + above + " has it";
            }
        }
        return problem + "--include names the folder that imports start from, or give the file too";
    }

    private @Nullable Path inIncludes(String name) {
        for (Path include : includes) {
            Path file = include.resolve(name);
            if (!name.isEmpty() && Files.isRegularFile(file)) {
                return file;
            }
        }
        return null;
    }

    /** Returns the name of a file from the first include folder that it is in; null if it is in none. */
    private @Nullable String includeName(Path file) {
        for (Path include : includes) {
            if (absolute(file).startsWith(absolute(include))) {
                return slashed(absolute(include).relativize(absolute(file)));
            }
            if (real(file).startsWith(real(include))) {
                return slashed(real(include).relativize(real(file)));
            }
        }
        return null;
    }

    /** Returns the name of a copy of a file that comes with the compiler; null for any other file. */
    private static @Nullable String standardName(Path file) {
        return Protoc.STANDARD.stream()
                .filter(name -> absolute(file).endsWith(name))
                .findFirst()
                .orElse(null);
    }

    /** Gives each file the shortest name by which others import it, or that tells it from the others. */
    private void nameAll() {
        byName.clear();
        List<Source> importedOnes = byText.values().stream()
                .filter(source -> !source.importedAs.isEmpty())
                .toList();
        List<Source> others = byText.values().stream()
                .filter(source -> source.importedAs.isEmpty())
                .toList();
        importedOnes.forEach(source -> name(source, source.importedAs.iterator().next()));
        others.forEach(source -> name(source, slashed(outermost(source).relativize(absolute(source.path)))));
    }

    private void name(Source source, String wanted) {
        Path path = absolute(source.path);
        String name = wanted;
        for (int parts = Path.of(wanted).getNameCount() + 1;
                byName.containsKey(name) && parts <= path.getNameCount();
                parts++) {
            name = slashed(path.subpath(path.getNameCount() - parts, path.getNameCount()));
        }
        source.name = name;
        byName.put(name, source);
    }

    /** Returns the highest folder of a given file that a file is in. */
    private Path outermost(Source source) {
        return given.stream()
                .map(file -> absolute(parent(file)))
                .filter(folder -> absolute(source.path).startsWith(folder))
                .min(Comparator.comparingInt(Path::getNameCount))
                .orElse(absolute(parent(source.path)));
    }

    /** Returns the folder from which a file has a name. */
    private static Path folderOf(Path file, String name) {
        Path folder = absolute(file);
        for (int parts = Path.of(name).getNameCount(); parts > 0 && folder.getParent() != null; parts--) {
            folder = folder.getParent();
        }
        return folder;
    }

    private static Path parent(Path file) {
        Path parent = file.toAbsolutePath().getParent();
        return parent == null ? file.toAbsolutePath() : parent;
    }

    private static Path absolute(Path file) {
        return file.toAbsolutePath().normalize();
    }

    private static Path real(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException e) {
            return absolute(file);
        }
    }

    private static String slashed(Path relative) {
        return relative.toString().replace('\\', '/');
    }

    /** Reads a file in UTF-8 or UTF-16; returns a char for each byte that it has in UTF-8. */
    private static String read(Path file) {
        try {
            byte[] content = Files.readAllBytes(file);
            Encoding encoding = Encoding.of(content);
            ByteBuffer text = ByteBuffer.wrap(content).position(encoding.markLength());
            // Comments may be in any encoding, as for the compiler.
            String bytes = encoding.charset().equals(StandardCharsets.UTF_8)
                    ? StandardCharsets.ISO_8859_1.decode(text).toString()
                    : bytes(encoding.charset().newDecoder().decode(text).toString());
            // For the compiler, a line and a comment end only with a line feed.
            return bytes.replaceAll("\r(?!\n)", "\n");
        } catch (CharacterCodingException e) {
            throw new CommandFault(file + " begins as UTF-16 but continues in another encoding; save it as UTF-8", e);
        } catch (IOException e) {
            throw new CommandFault(file + " cannot be read: " + Text.reason(e), e);
        }
    }

    /** Returns a char for each byte of a text in UTF-8. */
    private static String bytes(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
