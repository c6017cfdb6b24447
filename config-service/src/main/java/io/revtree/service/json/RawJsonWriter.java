package io.revtree.service.json;

import com.google.gson.stream.JsonWriter;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** A writer of JSON that also takes a value in parts, for values that do not fit into memory. Not thread-safe. */
public final class RawJsonWriter extends JsonWriter {

    private final Writer out;

    /** Creates a writer. */
    public RawJsonWriter(Writer out) {
        super(out);
        this.out = out;
    }

    /** Begins the next value, and returns the writer for its JSON. */
    public Writer rawValue() throws IOException {
        jsonValue("");
        return out;
    }

    /** Writes the bytes of a message as a text in Base64. */
    void base64Value(Message message) throws IOException {
        rawValue().write('"');
        OutputStream digits = new OutputStream() {
            @Override
            public void write(int digit) throws IOException {
                out.write(digit);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(new String(bytes, offset, length, StandardCharsets.US_ASCII));
            }
        };
        try (OutputStream bytes = Base64.getEncoder().wrap(digits)) {
            CodedOutputStream encoder = CodedOutputStream.newInstance(bytes);
            message.writeTo(encoder);
            encoder.flush();
        }
        out.write('"');
    }
}
