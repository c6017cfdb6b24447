package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenFileTest {

    private static final int WRITERS = 3;
    private static final int TOKENS = 20;

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path folder;

    private Path file() {
        return folder.resolve("tokens");
    }

    /** Program that changes tokens as soon as its input ends. */
    static final class Writer {

        private Writer() {}

        public static void main(String[] arguments) throws IOException {
            System.out.println();
            System.in.readAllBytes();
            change(Path.of(arguments[0]), arguments[1]);
        }

        /** Adds tokens, and removes every second one again. */
        static void change(Path file, String writer) throws IOException {
            TokenFile tokens = new TokenFile(file);
            for (int i = 0; i < TOKENS; i++) {
                tokens.add("removed-" + writer + i, Role.ADMIN);
                tokens.add("kept-" + writer + i, Role.READ);
                tokens.remove("removed-" + writer + i);
            }
        }
    }

    private void assertThatNoChangeIsLost() throws IOException {
        assertThat(Files.readAllLines(file())).hasSize(WRITERS * TOKENS).allMatch(line -> line.contains(" kept-"));
    }

    @Test
    @Tag("ci")
    void threadsLoseNoChangeOfEachOther() throws Exception {
        List<Callable<Boolean>> writers = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            String name = i + "-";
            writers.add(() -> {
                Writer.change(file(), name);
                return true;
            });
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        for (Future<Boolean> writer : threads.invokeAll(writers)) {
            writer.get();
        }
        threads.shutdown();

        assertThatNoChangeIsLost();
    }

    @Test
    @Tag("ci")
    void processesLoseNoChangeOfEachOther() throws Exception {
        List<Process> writers = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            writers.add(ChildJvm.start(List.of(), Writer.class, file().toString(), i + "-"));
        }
        for (Process writer : writers) {
            assertThat(writer.getInputStream().read()).isNotNegative();
        }
        for (Process writer : writers) {
            writer.getOutputStream().close();
        }
        for (Process writer : writers) {
            assertThat(writer.waitFor()).isZero();
        }

        assertThatNoChangeIsLost();
    }

    @Test
    void aTokenThatIsRemovedThroughALinkEndsInTheFileItself() throws IOException {
        TokenFile served = new TokenFile(file());
        served.add("old", Role.ADMIN);
        Path link = Files.createSymbolicLink(folder.resolve("link"), file());

        assertThat(new TokenFile(link).remove("old")).isTrue();

        assertThat(served.named("old")).isNull();
        assertThat(link).isSymbolicLink();
    }

    @Test
    void aChangeThatKeepsTheSizeAndTimeOfTheFileIsNoticed() throws IOException {
        TokenFile tokens = new TokenFile(file());
        tokens.add("anna", Role.ADMIN);
        assertThat(tokens.named("anna")).isNotNull();
        FileTime time = Files.getLastModifiedTime(file());

        Files.writeString(file(), Files.readString(file()).replace("anna", "bert"));
        Files.setLastModifiedTime(file(), time);

        assertThat(tokens.named("anna")).isNull();
    }

    @Test
    void commentsStay() throws IOException {
        TokenFile tokens = new TokenFile(file());
        tokens.add("anna", Role.READ);
        Files.writeString(file(), "# ask anna\n", StandardOpenOption.APPEND);

        tokens.add("bert", Role.READ);
        tokens.remove("anna");

        assertThat(Files.readAllLines(file())).hasSize(2).startsWith("# ask anna");
    }

    @Test
    void aMalformedLineIsNamed() throws IOException {
        TokenFile tokens = new TokenFile(file());
        tokens.add("anna", Role.READ);
        Files.writeString(file(), "admin\n", StandardOpenOption.APPEND);

        assertThatThrownBy(() -> tokens.remove("anna"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("line 2");
    }

    @Test
    void onlyRootCanHandTheFileToAGroupAndOnlyReadOnly(@TempDir Path mount) throws IOException {
        Path secret = mount.resolve("tokens");
        TokenFile mounted = new TokenFile(secret);
        mounted.add("anna", Role.READ);
        for (String mode : List.of("rw-r-----", "r--rw----", "r--r--r--")) {
            Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString(mode));
            assertThatThrownBy(mounted::checkPrivate).as(mode).hasMessageContaining("by others");
        }

        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("r--r-----"));
        if (Files.getOwner(secret).getName().equals("root")) {
            Files.setAttribute(secret, "unix:gid", 4711);
            mounted.add("ben", Role.READ);
            assertThat(mounted.named("ben")).isNotNull();
            assertThat(Files.getAttribute(secret, "unix:gid")).isEqualTo(4711);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)))
                    .isEqualTo("r--r-----");
            Files.setAttribute(secret, "unix:uid", 4711);
        }
        assertThatThrownBy(mounted::checkPrivate).hasMessageContaining("by others");
    }
}
