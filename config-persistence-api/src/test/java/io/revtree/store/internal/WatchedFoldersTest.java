package io.revtree.store.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.RefSubscription;
import org.junit.jupiter.api.Test;

class WatchedFoldersTest {

    private final WatchedFolders folders = new WatchedFolders();

    @Test
    void aFolderIsPolledWhileItHasAListener() {
        RefSubscription main = folders.add("heads/main", () -> {});
        folders.add("heads/team/lab", () -> {});
        RefSubscription all = folders.add("he", () -> {});
        assertThat(folders.all()).containsExactly("");

        all.close();
        main.close();
        main.close();

        assertThat(folders.all()).containsExactly("heads/");
    }

    @Test
    void manyFoldersArePolledAsOne() {
        for (int i = 0; i <= WatchedFolders.FOLDERS_MAX; i++) {
            folders.add(i + "/", () -> {});
        }
        assertThat(folders.all()).containsExactly("");
    }
}
