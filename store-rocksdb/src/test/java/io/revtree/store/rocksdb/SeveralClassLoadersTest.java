package io.revtree.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import java.io.File;
import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.util.Environment;

@DisplayName("With several applications in one process, each with its own class loader,")
@SuppressWarnings("try") // close is never interrupted here
@Tag("ci")
class SeveralClassLoadersTest {

    private static final String OPEN_ALREADY = "open in this process already";

    @TempDir
    Path folder;

    @TempDir
    Path scratch;

    private String url;

    @BeforeEach
    void name() {
        url = "rocksdb:" + folder.resolve("store");
    }

    /**
     * Returns the class loader of another web application of the same server, with its own copy of all classes and of
     * RocksDB.
     *
     * @param first a folder whose files take precedence
     */
    private static ClassLoader application(Path first) throws Exception {
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        List<URL> classes = new ArrayList<>(List.of(first.toUri().toURL()));
        for (String entry : List.of(classPath.split(File.pathSeparator, -1))) {
            classes.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(classes.toArray(new URL[0]), ClassLoader.getPlatformClassLoader());
    }

    private AutoCloseable openInAnotherApplication(String url) throws Exception {
        return open(application(scratch), url);
    }

    private static AutoCloseable open(ClassLoader application, String url) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(application);
        try {
            return (AutoCloseable) application
                    .loadClass(KvStores.class.getName())
                    .getMethod("open", String.class)
                    .invoke(null, url);
        } catch (InvocationTargetException e) {
            throw (Exception) e.getCause();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Test
    @DisplayName("one whose native library cannot be loaded says why, each time")
    void aMissingLibraryIsExplainedEachTime() throws Exception {
        Files.writeString(scratch.resolve(Environment.getJniLibraryFileName("rocksdb")), "not a library");
        ClassLoader application = application(scratch);
        Throwable first = catchThrowable(() -> open(application, url));
        assertThat(first)
                .hasMessageContaining("native library cannot be loaded")
                .hasMessageContaining("java.io.tmpdir");
        assertThatThrownBy(() -> open(application, url)).hasMessage(first.getMessage());
    }

    @Test
    @DisplayName("one can write a store, and a refused second one does not unlock it for other processes")
    void onlyOneCanWrite() throws Exception {
        try (KvStore store = KvStores.open(url)) {
            assertThatThrownBy(() -> openInAnotherApplication(url))
                    .hasMessageContaining(folder.resolve("store").toString())
                    .hasMessageContaining(OPEN_ALREADY);
            try (WriterProcess other = WriterProcess.start(url, scratch)) {
                assertThat(other.next())
                        .as("the first report of a process that has opened the store")
                        .isNull();
            }
            assertThatThrownBy(() -> openInAnotherApplication(url)).hasMessageContaining(OPEN_ALREADY);
            assertThat(SampleCommits.publish(store, "main", 1)).isTrue();
        }
        try (AutoCloseable store = openInAnotherApplication(url)) {
            assertThatThrownBy(() -> KvStores.open(url)).hasMessageContaining(OPEN_ALREADY);
        }
        KvStores.open(url).close();
    }

    @Test
    @DisplayName("each can read a store that another writes")
    void eachCanRead() throws Exception {
        try (KvStore store = KvStores.open(url)) {
            openInAnotherApplication(url + "?readonly=true").close();
            assertThatThrownBy(() -> openInAnotherApplication(url)).hasMessageContaining(OPEN_ALREADY);
            assertThat(SampleCommits.publish(store, "main", 1)).isTrue();
        }
    }

    @Test
    @DisplayName("a store that was never closed stays locked")
    void aStoreThatWasNeverClosedStaysLocked() {
        WeakReference<KvStore> forgotten = new WeakReference<>(KvStores.open(url));
        while (forgotten.get() != null) {
            System.gc();
        }
        assertThatThrownBy(() -> openInAnotherApplication(url)).hasMessageContaining(OPEN_ALREADY);
    }

    @Test
    @DisplayName("a link to the folder does not allow a second writer")
    void aLinkAllowsNoSecondWriter() throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("store"));
        try (KvStore store = KvStores.open(url)) {
            assertThatThrownBy(() -> KvStores.open("rocksdb:" + link))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining(OPEN_ALREADY);
            assertThat(SampleCommits.publish(store, "main", 1)).isTrue();
        }
    }
}
