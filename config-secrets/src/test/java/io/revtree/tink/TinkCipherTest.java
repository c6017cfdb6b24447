package io.revtree.tink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Keyring;
import io.revtree.spi.SecretCipher;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TinkCipherTest {

    private static final byte[] PLAIN = "hunter2".getBytes(UTF_8);
    private static final byte[] CONTEXT = "/devices/a".getBytes(UTF_8);

    @Test
    void anOlderKeyOfAFileStillDecrypts(@TempDir Path folder) {
        Keyring first = Keyring.generate(folder.resolve("key"));
        byte[] sealed = SecretCipher.load().encrypter(first.publicKey()).encrypt(PLAIN, CONTEXT);

        Keyring second = first.withNewKey();

        assertThat(second.publicKey()).isNotEqualTo(first.publicKey());
        assertThat(Objects.requireNonNull(second.find(Keyring.idOf(first.publicKey())))
                        .decrypt(sealed, CONTEXT))
                .isEqualTo(PLAIN);
    }
}
