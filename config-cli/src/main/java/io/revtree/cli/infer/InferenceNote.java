package io.revtree.cli.infer;

/** A finding about some places that the owner of an inferred schema should know before the import. */
enum InferenceNote {
    SKIPPED("skipped, as neither YAML, JSON nor CSV"),
    TABLE("guesses about tables"),
    ADDED_KEY("keys that are added from the names of the files"),
    NO_KEY("containers without a key, whose children are addressed by position"),
    MIXED("mixed types and nested collections, which stay free JSON"),
    UNKNOWN("places with nothing but nulls and empty collections, which stay free JSON"),
    DROPPED("nulls and empty collections that an export leaves out"),
    AS_BOOL("yes, no, on and off that become true and false; if they are texts, make the field a string"),
    AS_TEXT(
            "values that become texts as they are written, since some are secret numbers, too long, or ambiguous in YAML"
                    + " (yes/no, leading zeros); for another type, write true, false or plain numbers"),
    RESPELLED(
            "numbers that lose their spelling, such as a final zero; if they are versions or ids, make the field a string"),
    SECRET("likely secrets, marked with (revtree.secret); look for others before the import"),
    NEEDS_QUOTES(
            "free JSON that import refuses until its ambiguous values, very long numbers, and the numbers and bools"
                    + " within a secret have quotes");

    final String heading;

    InferenceNote(String heading) {
        this.heading = heading;
    }
}
