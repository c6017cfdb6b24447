package io.revtree.internal.proto.value;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.internal.proto.json.FieldValues;

/** The values under a number that the schema does not have. They are one leaf, since nothing is known of their parts. */
record UnknownField(int number, UnknownFieldSet.Field values) {

    /** Returns protobuf's text format as a JSON string. */
    JsonElement json() {
        return new JsonPrimitive(FieldValues.unknown(number, values));
    }
}
