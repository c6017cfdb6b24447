package io.revtree.sealing;

import static io.revtree.sealing.Fleets.PLAIN;
import static io.revtree.sealing.Fleets.everywhere;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.HybridDecrypt;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.TinkJsonProtoKeysetFormat;
import com.google.crypto.tink.hybrid.HybridConfig;
import io.revtree.ConfigRoot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A reader that has only Tink and "Sealed texts" of docs/format.md. */
class FormatTest {

    /** The version, and the node: field 2 of the root, with the key {@code c}. */
    private static final String DEVICE = "10 'revtree secret 1' 0102 0201 'c' ";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /devices/c            | password                 | 0103
            /devices/c            | communities[2]           | 0105
            /devices/c            | tokens[api]              | 0106 0303 'api'
            /devices/c            | logins[-1].password      | 0107 0302 '-1' 0102
            /devices/c            | vault.wrapped            | 0108 0103 0101
            /devices/c            | vault.free.one           | 0108 0104 0101 0303 'one' 0103
            /devices/c            | vault.packed.user        | 0108 0105 040b 'fleet.Login' 0101
            /devices/c/spares/0   | password                 | 010b 0102
            /devices/c/users/anna | password                 | 010c 0204 'anna' 0102
            """)
    void aTextIsAsTheFormatSays(String path, String field, String steps, @TempDir Path folder) throws Exception {
        try (Fleets fleets = new Fleets(folder)) {
            ConfigRoot root = fleets.create();
            root.add("/devices", everywhere("c", PLAIN));
            byte[] context = bytes(DEVICE + steps);

            String[] parts = root.getField(path, field).json().replace("\"", "").split(":", -1);

            assertThat(parts)
                    .containsExactly(
                            "revtree",
                            "sealed",
                            hash(fleets.keys.publicKey().getBytes(UTF_8)),
                            hash(context),
                            "" + parts[5].length(),
                            parts[5]);
            HybridConfig.register();
            HybridDecrypt tink = TinkJsonProtoKeysetFormat.parseKeyset(
                            Files.readString(folder.resolve("key")),
                            RegistryConfiguration.get(),
                            InsecureSecretKeyAccess.get())
                    .getPrimitive(RegistryConfiguration.get(), HybridDecrypt.class);
            assertThat(tink.decrypt(Base64.getUrlDecoder().decode(parts[5]), context))
                    .asString(UTF_8)
                    .isEqualTo(PLAIN);
        }
    }

    private static String hash(byte[] bytes) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes), 0, 4);
    }

    /** Reads hex digits, and texts in quotes. */
    private static byte[] bytes(String notation) {
        StringBuilder hex = new StringBuilder();
        String[] parts = notation.split("'", -1);
        for (int i = 0; i < parts.length; i++) {
            hex.append(i % 2 == 0 ? parts[i].replace(" ", "") : HexFormat.of().formatHex(parts[i].getBytes(UTF_8)));
        }
        return HexFormat.of().parseHex(hex);
    }
}
