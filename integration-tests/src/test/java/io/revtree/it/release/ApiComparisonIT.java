package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that {@link ApiComparison} finds each kind of break, in classes of one line. */
@DisplayName("Comparison of APIs")
@Tag("ci")
class ApiComparisonIT {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @ParameterizedTest(name = "finds {0}", quoteTextArguments = false)
    @CsvSource(delimiter = '|', textBlock = """
            a method that is gone              | class A { public void a() {} }                 | class A {}
            a method with another parameter    | class A { public void a(int i) {} }            | class A { public void a(long i) {} }
            a method that hides                | class A { public void a() {} }                 | class A { void a() {} }
            a fault that must be caught        | class A { public void a() {} }                 | class A { public void a() throws Exception {} }
            a method that users must implement | interface A {}                                 | interface A { void a(); }
            a record without its constructor   | record A(int a) {}                             | record A(int a, int b) {}
            components in another order        | record A(int a, int b) {}                      | record A(int b, int a) {}
            a new constant                     | enum A { ONE }                                 | enum A { ONE, TWO }
            a new subclass of a sealed type    | sealed interface A { record B() implements A {} } | sealed interface A { record B() implements A {} record C() implements A {} }
            a null that is returned            | class A { public String a() { return ""; } }   | class A { public @Nullable String a() { return null; } }
            a null that is refused             | class A { public void a(@Nullable String s) {} } | class A { public void a(String s) {} }
            a method that was inherited        | class A extends B {} class B { public void b() {} } | class A extends B {} class B {}
            a method of a renamed superclass   | class A extends B {} class B { public void b() {} } | class A extends C {} class C {}
            a null that users are given        | interface A { void a(String s); }              | interface A { void a(@Nullable String s); }
            """)
    void aBreakIsFound(String what, String older, String newer) throws IOException {
        assertThat(breaks(older, newer)).as(what).isNotEmpty();
    }

    @ParameterizedTest(name = "accepts {0}", quoteTextArguments = false)
    @CsvSource(delimiter = '|', textBlock = """
            a new method                          | class A {}                | class A { public void a() {} }
            a new default method                  | interface A {}            | interface A { default void a() {} }
            a record that keeps its constructor   | record A(int a) {}        | record A(int a, int b) { public A(int a) { this(a, 0); } }
            another name of a hidden superclass   | class A extends B {} class B { public void b() {} } | class A extends C {} class C { public void b() {} }
            a null that is taken                  | class A { public void a(String s) {} } | class A { public void a(@Nullable String s) {} }
            """)
    void additionsAreAccepted(String what, String older, String newer) throws IOException {
        assertThat(breaks(older, newer)).as(what).isEmpty();
    }

    @Test
    @DisplayName("finds a removed class")
    void aRemovedClassIsFound() throws IOException {
        assertThat(ApiComparison.breaks(jar("older", "class A {}"), Zip.write(Map.of())))
                .containsExactly("A: REMOVED");
    }

    private List<String> breaks(String older, String newer) throws IOException {
        return ApiComparison.breaks(jar("older", older), jar("newer", newer));
    }

    private byte[] jar(String name, String type) throws IOException {
        Path classes = Files.createDirectories(folder.resolve(name));
        Path source = classes.resolve("A.java");
        Files.writeString(source, "import org.jspecify.annotations.Nullable; public " + type);
        String annotations = ClassFiles.place(Nullable.class).toString();
        int result = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", annotations, "-d", classes.toString(), source.toString());
        assertThat(result).as("the compiler's result for %s", type).isZero();
        return Zip.write(PublicApi.signatures(ClassFiles.below(classes)));
    }
}
