package io.revtree.reconciler.differential;

import com.google.protobuf.ByteString;
import io.revtree.spi.SecretCipher;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A cipher that hides nothing, and whose keys and sealed texts follow from the seed. Like a real one, it seals a value differently each time. */
public final class SeededCipher implements SecretCipher {

    /** Creates the cipher, for the service loader. */
    public SeededCipher() {}

    @Override
    public Encrypter encrypter(String publicKey) {
        return (plain, context) -> ByteBuffer.allocate(Long.BYTES + Integer.BYTES + plain.length)
                .putLong(SeededThread.current().draw())
                .putInt(tag(publicKey, context))
                .put(plain)
                .array();
    }

    private static int tag(String key, byte[] context) {
        return 31 * key.hashCode() + Arrays.hashCode(context);
    }

    @Override
    public List<PrivateKey> read(String file) {
        return file.lines().<PrivateKey>map(NamedKey::new).toList();
    }

    @Override
    public String withNewKey(@Nullable String file) {
        String older = Objects.requireNonNullElse(file, "");
        return "key" + older.lines().count() + "\n" + older;
    }

    private record NamedKey(String publicKey) implements PrivateKey {
        @Override
        public @Nullable ByteString decrypt(byte[] ciphertext, byte[] context) {
            int start = Long.BYTES + Integer.BYTES;
            return ciphertext.length >= start
                            && ByteBuffer.wrap(ciphertext).getInt(Long.BYTES) == tag(publicKey, context)
                    ? ByteString.copyFrom(ciphertext, start, ciphertext.length - start)
                    : null;
        }
    }
}
