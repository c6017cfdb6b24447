package io.revtree.tink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.crypto.tink.HybridDecrypt;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.TinkJsonProtoKeysetFormat;
import com.google.crypto.tink.hybrid.HybridConfig2026;
import com.google.protobuf.ByteString;
import io.revtree.spi.SecretCipher;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the encryption, and the texts of keys. */
class TinkCipherTest {

    private static final byte[] PLAIN = "hunter2".getBytes(UTF_8);
    private static final byte[] CONTEXT = "/devices/a".getBytes(UTF_8);

    private final SecretCipher cipher = SecretCipher.load();
    private final String file = cipher.withNewKey(null);
    private final SecretCipher.PrivateKey key = cipher.read(file).get(0);
    private final byte[] sealed = cipher.encrypter(key.publicKey()).encrypt(PLAIN, CONTEXT);

    @Test
    void aCiphertextIs48BytesLongerThanItsValueAndDiffersEachTime() {
        assertThat(key.decrypt(sealed, CONTEXT)).isEqualTo(ByteString.copyFrom(PLAIN));
        assertThat(sealed).hasSize(PLAIN.length + 48);
        assertThat(cipher.encrypter(key.publicKey()).encrypt(PLAIN, CONTEXT)).isNotEqualTo(sealed);
    }

    @Test
    void anotherKeyOrContextDecryptsNothing() {
        assertThat(key.decrypt(sealed, "/devices/b".getBytes(UTF_8))).isNull();
        assertThat(cipher.read(cipher.withNewKey(null)).get(0).decrypt(sealed, CONTEXT))
                .isNull();
    }

    @Test
    void aDamagedCiphertextDecryptsToNothing() {
        for (int i = 0; i < sealed.length; i++) {
            byte[] flipped = sealed.clone();
            flipped[i] ^= (byte) 0x80;
            assertThat(key.decrypt(flipped, CONTEXT)).as("byte %d", i).isNull();
            assertThat(key.decrypt(Arrays.copyOf(sealed, i), CONTEXT))
                    .as("%d bytes", i)
                    .isNull();
        }
        assertThat(key.decrypt(new byte[sealed.length], CONTEXT)).isNull();
    }

    @Test
    void theKeysOfAFileComeNewestFirst() {
        String two = cipher.withNewKey(file);

        assertThat(cipher.read(cipher.withNewKey(two)))
                .extracting(SecretCipher.PrivateKey::publicKey)
                .hasSize(3)
                .doesNotHaveDuplicates()
                .endsWith(cipher.read(two).get(0).publicKey(), key.publicKey());
    }

    @Test
    void aPublicKeyHasOneSpelling() {
        String good = key.publicKey();
        assertThat(good).matches("revtree:public:[\\w-]{43}");
        String smallOrder = "revtree:public:" + "A".repeat(43);

        for (String bad :
                List.of("", good + "=", good + "A", good.substring(1), good.substring(0, 57), smallOrder, file)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cipher.encrypter(bad))
                    .withMessageStartingWith("it is not a public key")
                    .withNoCause();
        }
    }

    @Test
    void aPublicKeysetIsNotAKeyFile() throws GeneralSecurityException {
        String onlyPublic = TinkJsonProtoKeysetFormat.serializeKeysetWithoutSecret(
                keyset(file).getPublicKeysetHandle(), HybridConfig2026.get());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> cipher.read(onlyPublic))
                .withMessageContaining("public key");
    }

    @Test
    void tinkAloneDecryptsWithTheKeyFile() throws GeneralSecurityException {
        HybridDecrypt tink = keyset(cipher.withNewKey(file)).getPrimitive(HybridConfig2026.get(), HybridDecrypt.class);

        assertThat(tink.decrypt(sealed, CONTEXT)).isEqualTo(PLAIN);
    }

    @Test
    void theGlobalRegistryOfTinkStaysEmpty() {
        assertThatThrownBy(() -> KeysetHandle.generateEntryFromParametersName(
                        "DHKEM_X25519_HKDF_SHA256_HKDF_SHA256_AES_256_GCM_RAW"))
                .isInstanceOf(GeneralSecurityException.class);
    }

    private static KeysetHandle keyset(String file) throws GeneralSecurityException {
        return TinkJsonProtoKeysetFormat.parseKeyset(file, HybridConfig2026.get(), InsecureSecretKeyAccess.get());
    }
}
