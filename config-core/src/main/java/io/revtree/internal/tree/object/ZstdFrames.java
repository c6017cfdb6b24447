package io.revtree.internal.tree.object;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import io.revtree.internal.proto.wire.ByteReader;
import io.revtree.internal.proto.wire.ByteWriter;
import java.util.concurrent.ArrayBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * The calls of zstd-jni for {@link Compression}. Thread-safe.
 *
 * <p>The contexts of zstd take native memory, and creating one costs more than compressing a small object. So up to one
 * for each processor is kept for reuse; a thread that finds none creates a temporary one.
 */
final class ZstdFrames {

    /** The fastest of zstd's usual levels. Higher ones gain too little on objects of two kilobytes. */
    private static final int LEVEL = 1;

    private static final int CONTEXTS_MAX = Math.max(2, Runtime.getRuntime().availableProcessors());
    private static final ArrayBlockingQueue<Compressor> COMPRESSORS = new ArrayBlockingQueue<>(CONTEXTS_MAX);
    private static final ArrayBlockingQueue<ZstdDecompressCtx> DECOMPRESSORS = new ArrayBlockingQueue<>(CONTEXTS_MAX);

    private ZstdFrames() {}

    private static final class Compressor {

        private final ZstdCompressCtx context = new ZstdCompressCtx().setLevel(LEVEL);
        private byte[] target = new byte[0];

        byte @Nullable [] compress(byte[] plain) {
            int length = plain.length - Envelope.UNHASHED;
            int bound = Math.toIntExact(Zstd.compressBound(length));
            if (target.length < bound) {
                target = new byte[bound];
            }
            int frame = context.compressByteArray(target, 0, target.length, plain, Envelope.UNHASHED, length);
            int frameFrom = 1 + ByteWriter.uvarintSize(length);
            if (frameFrom + frame >= plain.length) {
                return null;
            }
            byte[] stored = new byte[frameFrom + frame];
            stored[0] = Envelope.CODEC_ZSTD;
            ByteWriter.putUvarint(stored, 1, length);
            System.arraycopy(target, 0, stored, frameFrom, frame);
            return stored;
        }
    }

    /** Returns the compressed form of an object, or the object itself if that is not larger. */
    static byte[] compressed(byte[] plain) {
        Compressor kept = COMPRESSORS.poll();
        Compressor compressor = kept == null ? new Compressor() : kept;
        byte[] smaller;
        try {
            smaller = compressor.compress(plain);
        } finally {
            if (!COMPRESSORS.offer(compressor)) {
                compressor.context.close();
            }
        }
        return smaller == null ? plain : smaller;
    }

    private static void checkOneFrame(byte[] stored, int from, int frame, ByteReader reader) {
        try {
            long whole = Zstd.findFrameCompressedSize(stored, from, frame);
            if (Zstd.isError(whole) || whole != frame) {
                throw reader.damage("the object is compressed, but is not exactly one frame of zstd");
            }
        } catch (ZstdException e) {
            throw reader.damage("the object is compressed, but zstd rejects its frame: " + e.getMessage());
        }
    }

    /** Decompresses exactly one frame into the envelope of {@code plain}, and returns its length. */
    static int decompress(byte[] stored, int from, int frame, byte[] plain, ByteReader reader) {
        checkOneFrame(stored, from, frame, reader);
        ZstdDecompressCtx kept = DECOMPRESSORS.poll();
        ZstdDecompressCtx context = kept == null ? new ZstdDecompressCtx() : kept;
        try {
            return context.decompressByteArray(
                    plain, Envelope.UNHASHED, plain.length - Envelope.UNHASHED, stored, from, frame);
        } catch (ZstdException e) {
            throw reader.damage("the object is compressed, but zstd rejects its frame: " + e.getMessage());
        } finally {
            if (!DECOMPRESSORS.offer(context)) {
                context.close();
            }
        }
    }
}
