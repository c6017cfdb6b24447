package io.revtree.tink;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.Configuration;
import com.google.crypto.tink.HybridDecrypt;
import com.google.crypto.tink.HybridEncrypt;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.Key;
import com.google.crypto.tink.KeyStatus;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.TinkJsonProtoKeysetFormat;
import com.google.crypto.tink.hybrid.HpkeParameters;
import com.google.crypto.tink.hybrid.HpkePrivateKey;
import com.google.crypto.tink.hybrid.HpkePublicKey;
import com.google.crypto.tink.hybrid.HybridConfig2026;
import com.google.crypto.tink.util.Bytes;
import com.google.protobuf.ByteString;
import io.revtree.spi.SecretCipher;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * HPKE (RFC 9180) with X25519, HKDF-SHA256 and AES-256-GCM. A key file is a keyset in Tink's JSON, whose primary key is
 * the newest. Ciphertexts lack Tink's prefix, because a sealed text names its key. Thread-safe.
 */
public final class TinkCipher implements SecretCipher {

    private static final String PUBLIC_PREFIX = "revtree:public:";

    private static final String ONLY_PUBLIC = "it holds a public key, which seals secrets but cannot reveal them";

    /** Every call names this configuration, so Tink's global registry stays as the application has set it. */
    private static final Configuration TINK = HybridConfig2026.get();

    private static final HpkeParameters PARAMETERS = parameters();

    /** Creates the cipher, as {@link java.util.ServiceLoader} does. */
    public TinkCipher() {}

    @Override
    public Encrypter encrypter(String publicKey) {
        HybridEncrypt encryption = encryption(publicKey);
        return (plain, context) -> {
            try {
                return encryption.encrypt(plain, context);
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("Tink cannot encrypt", e);
            }
        };
    }

    @Override
    public List<PrivateKey> read(String file) {
        KeysetHandle keyset = parse(file);
        List<PrivateKey> keys = new ArrayList<>();
        for (int i = keyset.size() - 1; i >= 0; i--) {
            KeysetHandle.Entry entry = keyset.getAt(i);
            if (entry.getStatus().equals(KeyStatus.ENABLED)) {
                keys.add(entry.isPrimary() ? 0 : keys.size(), privateKey(entry.getKey()));
            }
        }
        return List.copyOf(keys);
    }

    @Override
    public String withNewKey(@Nullable String file) {
        KeysetHandle.Builder keyset = file == null ? KeysetHandle.newBuilder() : KeysetHandle.newBuilder(parse(file));
        try {
            keyset.setConfiguration(TINK)
                    .addEntry(KeysetHandle.generateEntryFromParameters(PARAMETERS)
                            .withRandomId()
                            .makePrimary());
            return TinkJsonProtoKeysetFormat.serializeKeyset(keyset.build(), TINK, InsecureSecretKeyAccess.get());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Tink cannot generate a key", e);
        }
    }

    @AccessesPartialKey
    private static HybridEncrypt encryption(String publicKey) {
        try {
            byte[] point = Base64.getUrlDecoder().decode(publicKey.substring(publicKey.lastIndexOf(':') + 1));
            HpkePublicKey key = HpkePublicKey.create(PARAMETERS, Bytes.copyFrom(point), null);
            // A key has one spelling, because its id is a hash of the text.
            if (!textOf(key).equals(publicKey)) {
                throw notPublicKey();
            }
            HybridEncrypt encryption = keysetOf(key).getPrimitive(TINK, HybridEncrypt.class);
            // Tink refuses a point of small order only when it encrypts.
            encryption.encrypt(new byte[0], new byte[0]);
            return encryption;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw notPublicKey();
        }
    }

    private static IllegalArgumentException notPublicKey() {
        return new IllegalArgumentException("it is not a public key, which is " + PUBLIC_PREFIX
                + " and 43 more characters, as `revtree keygen` prints it");
    }

    /** Parses a keyset. A failure has no cause, because the messages of parsers quote their input. */
    private static KeysetHandle parse(String file) {
        if (file.strip().startsWith(PUBLIC_PREFIX)) {
            throw new IllegalArgumentException(ONLY_PUBLIC);
        }
        KeysetHandle keyset;
        try {
            keyset = TinkJsonProtoKeysetFormat.parseKeyset(file, TINK, InsecureSecretKeyAccess.get());
            // Tink parses a key only when it is asked for it.
            keyset.getPrimary();
            for (int i = 0; i < keyset.size(); i++) {
                keyset.getAt(i);
            }
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new IllegalArgumentException("it is not a keyset of HPKE keys in Tink's JSON, or it is damaged");
        }
        return keyset;
    }

    private static PrivateKey privateKey(Key key) {
        if (key instanceof HpkePublicKey) {
            throw new IllegalArgumentException(ONLY_PUBLIC);
        }
        if (!(key instanceof HpkePrivateKey hpke) || !hpke.getParameters().equals(PARAMETERS)) {
            throw new IllegalArgumentException(
                    "it holds a key of another type than DHKEM_X25519_HKDF_SHA256_HKDF_SHA256_AES_256_GCM_RAW");
        }
        try {
            return new HpkeKey(textOf(hpke.getPublicKey()), keysetOf(key).getPrimitive(TINK, HybridDecrypt.class));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Tink cannot use a key that it has read", e);
        }
    }

    private static KeysetHandle keysetOf(Key key) throws GeneralSecurityException {
        return KeysetHandle.newBuilder()
                .setConfiguration(TINK)
                .addEntry(KeysetHandle.importKey(key).withRandomId().makePrimary())
                .build();
    }

    @AccessesPartialKey
    private static String textOf(HpkePublicKey key) {
        byte[] point = key.getPublicKeyBytes().toByteArray();
        return PUBLIC_PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(point);
    }

    private static HpkeParameters parameters() {
        try {
            return HpkeParameters.builder()
                    .setKemId(HpkeParameters.KemId.DHKEM_X25519_HKDF_SHA256)
                    .setKdfId(HpkeParameters.KdfId.HKDF_SHA256)
                    .setAeadId(HpkeParameters.AeadId.AES_256_GCM)
                    .setVariant(HpkeParameters.Variant.NO_PREFIX)
                    .build();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Tink lacks HPKE", e);
        }
    }

    private record HpkeKey(String publicKey, HybridDecrypt decryption) implements PrivateKey {

        @Override
        public @Nullable ByteString decrypt(byte[] ciphertext, byte[] context) {
            try {
                return ByteString.copyFrom(decryption.decrypt(ciphertext, context));
            } catch (GeneralSecurityException e) {
                return null;
            }
        }

        @Override
        public String toString() {
            return publicKey;
        }
    }
}
