package io.revtree.cli;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code whoami} on a store, and with the tokens of a server. */
class WhoamiTest {

    @TempDir
    private Path folder;

    @Test
    void aStoreHasOnlyTheAuthor() {
        new CommandLineRun(folder)
                .with("REVTREE_AUTHOR", "Anna Ruiz")
                .run("whoami")
                .prints("name   Anna Ruiz");
    }

    @Test
    void aServerNamesTheOwnerOfTheToken() throws IOException {
        try (ServedTree served = new ServedTree(folder, "main")) {
            CommandLineRun revtree = served.client();
            Path file = revtree.file("rita.token", served.reader());

            revtree.run("whoami").prints("name   anna", "role   write", "login  the token in REVTREE_TOKEN");
            revtree.run("whoami", "--token-file", file.toString())
                    .prints("name   rita", "role   read", "login  the token in " + file);
            revtree.with("REVTREE_TOKEN", "wrong").run("whoami").fails(3, "token");
        }
    }
}
