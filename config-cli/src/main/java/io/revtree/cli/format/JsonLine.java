package io.revtree.cli.format;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;

/** A JSON object on one line of output. */
public final class JsonLine {

    private JsonLine() {}

    /** Writer of members into an open object. */
    @FunctionalInterface
    public interface Members {

        /**
         * Writes the members.
         *
         * @param line the writer
         * @throws IOException if the writer fails
         */
        void write(JsonWriter line) throws IOException;
    }

    /**
     * Returns the text of an object.
     *
     * @param members writes its members
     * @return the text, without a line break
     */
    public static String of(Members members) {
        return whole(line -> {
            members.write(line.beginObject());
            line.endObject();
        });
    }

    /**
     * Returns the text of an object that its writer begins and ends.
     *
     * @param object writes the object
     * @return the text, without a line break
     */
    public static String whole(Members object) {
        StringWriter text = new StringWriter();
        try (JsonWriter line = new JsonWriter(text)) {
            object.write(line);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // a StringWriter does not throw
        }
        return text.toString();
    }
}
