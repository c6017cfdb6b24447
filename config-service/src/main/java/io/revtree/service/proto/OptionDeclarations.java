package io.revtree.service.proto;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.revtree.internal.bridge.StoredFiles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The declarations of custom options in files that are written together as .proto text. A stored schema has such options
 * by number alone. Each is declared once, in a file that all its users import, because the runtimes of protobuf refuse
 * two extensions with one number. The files are written twice: the first pass only finds the users.
 */
final class OptionDeclarations {

    /** An option without a name, and the files that set it. */
    private static final class Option {

        private final String extendee;
        private final int number;
        private final String type;
        private final Set<String> users = new HashSet<>();
        private boolean isRepeated;

        /** The declaring file by user, as far as it is known for the present users. */
        private final Map<String, String> homes = new HashMap<>();

        Option(String extendee, int number, String type) {
            this.extendee = extendee;
            this.number = number;
            this.type = type;
        }
    }

    private final Map<String, FileDescriptorProto> files;
    private final List<String> written;
    private final Map<String, Option> options = new TreeMap<>();

    /**
     * Creates the declarations of one text.
     *
     * @param files all files of the schema by their names, in a fixed order
     * @param written the names of those that are written
     */
    OptionDeclarations(Map<String, FileDescriptorProto> files, Collection<String> written) {
        this.files = files;
        this.written = files.keySet().stream().filter(written::contains).toList();
    }

    /**
     * Notes that a file sets an option, and returns the name by which it does.
     *
     * @param extendee the simple name of the message of options, such as {@code FieldOptions}
     * @param type a scalar type with the wire type of the values
     */
    String use(String file, String extendee, int number, String type, boolean isRepeated) {
        Option option = options.computeIfAbsent(extendee + number, absent -> new Option(extendee, number, type));
        if (option.users.add(file)) {
            option.homes.clear();
        }
        option.isRepeated |= isRepeated;
        String home = home(option, file);
        String itsPackage = file(home).getPackage();
        return (home.equals(file) ? "" : itsPackage.isEmpty() ? "." : "." + itsPackage + ".") + name(option, home);
    }

    /** Returns the lines that declare options in a file. */
    List<String> in(FileDescriptorProto file) {
        List<String> lines = new ArrayList<>();
        for (Option option : options.values()) {
            if (option.users.stream().anyMatch(user -> home(option, user).equals(file.getName()))) {
                lines.addAll(List.of(
                        "", "extend .google.protobuf." + option.extendee + " {", "  " + field(option, file), "}"));
            }
        }
        return lines;
    }

    private String field(Option option, FileDescriptorProto file) {
        String syntax = file.getSyntax();
        boolean isProto2 = !syntax.equals("proto3") && !syntax.equals("editions");
        String label = option.isRepeated ? "repeated " : isProto2 ? "optional " : "";
        String unpacked = isProto2 || !option.isRepeated || option.type.equals("bytes")
                ? ""
                : syntax.equals("proto3") ? " [packed = false]" : " [features.repeated_field_encoding = EXPANDED]";
        return "%s%s %s = %s%s;".formatted(label, option.type, name(option, file.getName()), option.number, unpacked);
    }

    /** Returns a name with the number of the file, so that files which were written one by one compile together. */
    private String name(Option option, String home) {
        String kind = option.extendee.replaceAll("(?<=.)(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
        return kind + option.number + "_file" + (List.copyOf(files.keySet()).indexOf(home) + 1);
    }

    /** Returns the file that declares an option for a user; the user itself if no file can for all users. */
    private String home(Option option, String user) {
        return option.homes.computeIfAbsent(user, absent -> findHome(option, user));
    }

    private String findHome(Option option, String user) {
        return Stream.concat(Stream.of(user), imported(user).filter(written::contains))
                .filter(name ->
                        name.equals(user) || !(name.startsWith("google/protobuf/") || name.startsWith("revtree/")))
                .filter(name -> option.users.stream()
                        .allMatch(each -> each.equals(name) || imported(each).anyMatch(name::equals)))
                // A stored import of descriptor.proto marks the file that declared it at first, which is seldom a user.
                .min(Comparator.comparing(
                                (String name) -> !file(name).getDependencyList().contains(StoredFiles.DESCRIPTOR_PROTO))
                        .thenComparing(option.users::contains)
                        .thenComparingInt(written::indexOf))
                .orElse(user);
    }

    /** Returns the files whose declarations a file can use. */
    private Stream<String> imported(String name) {
        return file(name).getDependencyList().stream().flatMap(this::withPublicImports);
    }

    private Stream<String> withPublicImports(String name) {
        FileDescriptorProto file = file(name);
        return Stream.concat(
                Stream.of(name),
                file.getPublicDependencyList().stream().map(file::getDependency).flatMap(this::withPublicImports));
    }

    private FileDescriptorProto file(String name) {
        return files.getOrDefault(name, FileDescriptorProto.getDefaultInstance());
    }
}
