package io.revtree.cli.infer;

import io.revtree.cli.draft.InferredType;
import io.revtree.service.shape.DataShape;
import io.revtree.service.shape.ValueTrait;
import java.util.Map;
import java.util.stream.Stream;

/** A finding about some places that the owner of an inferred schema should know before the import. */
enum InferenceNote {
    SKIPPED("skipped, as neither YAML, JSON nor CSV"),
    BESIDE_CONTAINERS("skipped, as not directly in a container of the root; add the new fields of these nodes by hand"),
    TABLE("guesses about tables"),
    MARKUP("files whose first line, such as #cloud-config, or whose tag !!binary is not kept"),
    ADDED_KEY("keys that are added from the names of the files, and that the native form leaves out"),
    KEY(
            "keys, guessed or given, by which rows are sorted and replaced; choose others with --key, or none to keep the order"),
    NO_KEY(
            "containers without a key, since no small set of columns is unique and filled in every row; import --append adds later rows"),
    MERGE_KEY("guessed merge keys; choose others with --key"),
    MAP("maps, whose entries lose their order; name others with --map-at"),
    LAYERS("guessed containers of layers; choose others with --refers-to"),
    ABSENT_LAYER("layers that the input names but does not have, which the next commands add without values"),
    NOT_INHERITED(
            "values of layers that are not inherited, since the field is a key, is unique, names layers or is missing in the"
                    + " inheriting type; rename them, or match the fields with infer --extend --inherits"),
    NEW_FIELD("new fields, which an export writes after the stored ones"),
    OTHER_FORM("names that the native form spells differently from the files"),
    NOT_PLAIN(
            "files of the schema without option (revtree.plain_spelling), whose new fields may come out in another spelling, and refuse yes, no and numbers within secrets"),
    MIXED(
            "mixed types, nulls, and empty or nested collections, which stay free JSON; its names are texts, and lose their order"),
    UNKNOWN("places with nothing but nulls and empty collections, which stay free JSON"),
    DROPPED("nulls and empty collections that an export leaves out"),
    AS_BOOL(
            "yes, no, on, off and other spellings that become true and false; if they are texts, put them into quotes, or make the field a string"),
    AS_TEXT(
            "values that become texts as they are written, and come out in quotes, such as 010, no, a date or :symbol; for another type, write true, false or plain numbers"),
    LOSES_QUOTES("texts such as \"7\" that lose their quotes, unless you remove (revtree.unquoted) from the field"),
    RESPELLED(
            "numbers that lose their spelling, such as a final zero; if they are versions or ids, make the field a string"),
    SECRET(
            "likely secrets, marked with (revtree.secret); an import stores all other values in plain text, so check this list,"
                    + " and correct it with --secret and --no-secret, which take the place before the colon"),
    SPARED("fields that are named like secrets but hold only references, paths or public keys, and so stay plain;"
            + " give --secret if real ones may follow"),
    NEEDS_QUOTES("free JSON that import refuses until its ambiguous values and very long numbers have quotes"),
    NARROW_KEY(
            "keys whose type cannot change to fit the new values; correct these, or import all rows into a new container"),
    RENAMED_KEY("keys that a migration must rename, since a file uses their name for something else"),
    RENAMED_FIELD(
            "names for which a migration must rename a stored field, whose files keep their spelling; field paths and drivers get its new name."
                    + " If a file means the stored field, give it that spelling instead"),
    RENAMED_LATER(
            "names for which a second migration must rename a stored field, since the first one changes its type"),
    MIGRATION("stored fields that need a migration"),
    STORED_SPELLING(
            "stored values whose spelling the migration changes: 1.0 becomes 1, and 010, dates and numeric names get quotes"),
    RESEALED("secrets that the migration seals again, for which it needs the private key");

    final String heading;

    InferenceNote(String heading) {
        this.heading = heading;
    }

    /** Returns the findings about single values that a type refuses or changes. */
    static Stream<InferenceNote> ofValues(DataShape values, InferredType type, boolean isUnquoted) {
        boolean isText = type.item().equals("string");
        Map<InferenceNote, Boolean> applies = Map.of(
                AS_BOOL,
                (type.item().equals("bool") || type.isFree()) && values.hasWithin(ValueTrait.BOOL_WORD),
                AS_TEXT,
                type.isFree()
                        ? values.hasWithin(ValueTrait.BARE_LITERAL)
                        : (isText && !isUnquoted && values.hasBareLiterals()),
                LOSES_QUOTES,
                isText && isUnquoted && values.has(ValueTrait.QUOTED_LITERAL),
                RESPELLED,
                type.item().equals(InferredType.DOUBLE_VALUE)
                        ? values.has(ValueTrait.INTEGER) || values.has(ValueTrait.RESPELLED)
                        : (type.isFree() || type.item().equals("double")) && values.losesSpellingInDouble(),
                NEEDS_QUOTES,
                type.isFree() && values.needsQuotes());
        return applies.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey);
    }
}
