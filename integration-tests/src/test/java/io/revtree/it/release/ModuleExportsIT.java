package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The other modules use only packages that the core exports to them. They are compiled on the class path, where the compiler does not
 * check that, and would fail at run time on the module path.
 */
class ModuleExportsIT {

    private static final Path PROJECT = Path.of("..");
    private static final Path CORE = PROJECT.resolve("config-core/src/main/java");
    private static final Pattern MODULE_NAME = Pattern.compile("<Automatic-Module-Name>(.*?)<");

    /** The package of a class, as the constants of a class file name it. */
    private static final Pattern PACKAGE = Pattern.compile("(io/revtree(?:/[a-z0-9]+)*)/[A-Z]");

    @Test
    void everyPackageOfTheCoreThatAModuleUsesIsExportedToIt() throws IOException {
        String declaration = Files.readString(CORE.resolve("module-info.java"));
        Set<String> modules = new TreeSet<>();
        Set<String> hidden = new TreeSet<>();
        for (Path pom : files(PROJECT, 2, "pom.xml")) {
            Matcher name = MODULE_NAME.matcher(Files.readString(pom));
            if (!name.find()) {
                continue;
            }
            String module = name.group(1);
            for (Path type : files(pom.resolveSibling("target/classes"), Integer.MAX_VALUE, ".class")) {
                modules.add(module);
                PACKAGE.matcher(Files.readString(type, StandardCharsets.ISO_8859_1))
                        .results()
                        .map(used -> used.group(1))
                        .distinct()
                        .filter(used -> Files.isDirectory(CORE.resolve(used)))
                        .map(used -> used.replace('/', '.'))
                        .filter(used -> !exports(declaration, used, module))
                        .forEach(used -> hidden.add(type.getFileName() + " of " + module + " uses " + used));
            }
        }

        assertThat(modules).contains("io.revtree.server", "io.revtree.service", "io.revtree.spring");
        assertThat(hidden).isEmpty();
    }

    private static boolean exports(String declaration, String used, String module) {
        return Pattern.compile("exports " + Pattern.quote(used) + "(;| to[^;]*\\s" + Pattern.quote(module) + "[,;])")
                .matcher(declaration)
                .find();
    }

    private static List<Path> files(Path folder, int depth, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(folder, depth)) {
            return all.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }
}
