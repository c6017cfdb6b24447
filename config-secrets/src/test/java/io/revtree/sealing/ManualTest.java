package io.revtree.sealing;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.sealing.fleet.Device;
import io.revtree.sealing.fleet.Fleet;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example of the library in docs/reference/secrets.md. */
class ManualTest {

    @Test
    void theExampleSealsAndReveals(@TempDir Path folder) throws IOException {
        Path keyFile = folder.resolve("key");
        Fleet fleet = Fleet.newBuilder().addDevices(Fleets.device("a")).build();
        String sealed;
        String plain;

        try (KvStore store = KvStores.open("memory:")) {
            Keyring keys = Keyring.generate(keyFile);
            Schema schema = Schema.builder(Fleet.getDefaultInstance())
                    .secret("fleet.Device.password")
                    .sealWith(keys.publicKey())
                    .build();
            try (ConfigRoot root =
                    ConfigRoot.builder(store, schema).keyring(keys).create(fleet)) {
                root.setField("/devices/a", "password", "correct-horse");
                sealed = root.get("/devices/a", Device.class).getPassword();
                plain = root.reveal("/devices/a", Device.class).getPassword();
            }
        }

        assertThat(sealed).startsWith(SealedText.PREFIX);
        assertThat(plain).isEqualTo("correct-horse");
        String example = Files.readString(Path.of("../docs/reference/secrets.md"))
                .split("## Library", -1)[1]
                .split("```(java)?", -1)[1];
        assertThat(Files.readString(Path.of("src/test/java/io/revtree/sealing/ManualTest.java")))
                .containsIgnoringWhitespaces(example);
    }
}
