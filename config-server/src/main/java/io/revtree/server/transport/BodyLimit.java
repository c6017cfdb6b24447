package io.revtree.server.transport;

import io.revtree.server.transport.Refusal.Reason;
import java.nio.ByteBuffer;
import java.util.function.ToLongFunction;

/**
 * Limits for the bodies of requests.
 *
 * @param bytesMax the greatest size
 * @param bytesPerSecondMin how quickly a body must arrive at least
 */
public record BodyLimit(int bytesMax, long bytesPerSecondMin, Form form) {

    /** The lowest rate by default. */
    public static final long BYTES_PER_SECOND = 100;

    /**
     * Form of a body in one protocol.
     *
     * @param noun its name in errors
     * @param remedy the advice for one that is too large
     * @param length returns the length that its first bytes announce; negative if they announce none
     */
    public record Form(String noun, String remedy, ToLongFunction<ByteBuffer> length) {}

    /** Creates the limits for plain bodies. */
    public BodyLimit(int bytesMax, long bytesPerSecondMin) {
        this(bytesMax, bytesPerSecondMin, new Form("body", "send smaller requests", beginning -> -1));
    }

    /** Returns this limit with a size that is not greater than the given one. */
    public BodyLimit atMost(long bytes) {
        return new BodyLimit((int) Math.min(bytesMax, bytes), bytesPerSecondMin, form);
    }

    /** Returns this limit for another form. */
    public BodyLimit of(Form other) {
        return new BodyLimit(bytesMax, bytesPerSecondMin, other);
    }

    /** Returns the refusal of a body that exceeds the size. */
    public Refusal tooLarge() {
        return new Refusal(
                Reason.TOO_LARGE, "the " + form.noun + " is larger than " + bytesMax + " bytes; " + form.remedy);
    }
}
