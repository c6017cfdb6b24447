package io.revtree.service.advice;

import io.revtree.Schema;
import io.revtree.SchemaChange;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.StoredFiles;
import io.revtree.internal.proto.evolution.SecretChanges;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.SchemaWrite.MigrationSteps;
import io.revtree.service.text.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The advice about what a newer schema declares. It concerns only the difference from the older one, so no later change repeats it. */
public final class SchemaRisks {

    /** The start of a line of {@link SchemaChange}, up to the name of its declaration. */
    private static final Pattern DECLARATION = Pattern.compile("\\S (?:[^:=]*? of|\\w+) ([\\w.]+)");

    private SchemaRisks() {}

    static Stream<Advice> weakenings(AdvisedWrite write) {
        List<String> unmarked =
                Bridge.secretChanges(write.olderSchema(), write.newerSchema()).unmarked();
        List<String> others = Bridge.changes(write.olderSchema(), write.newerSchema()).stream()
                .filter(SchemaChange::weakens)
                .map(SchemaRisks::declaration)
                .filter(name -> !unmarked.contains(name))
                .distinct()
                .toList();
        return Stream.concat(
                Places.of(others)
                        .advice(
                                AdviceCode.WEAKENS_SCHEMA,
                                names -> "the new schema may weaken a rule or a secret of " + names
                                        + "; check that this is meant"),
                Places.of(unmarked)
                        .advice(
                                AdviceCode.WEAKENS_SCHEMA,
                                names -> "without their mark, new values of " + names
                                        + " are stored in plain text. Sealed values stay sealed and are not revealed, so"
                                        + " a reconciler fails each target that needs one; set them again, or keep the mark"));
    }

    /** Fields are paired by name, so a rename on one side takes a value off the devices. */
    static Stream<Advice> brokenPairs(AdvisedWrite write) {
        if (write.olderSchema().layers().isEmpty()) {
            return Stream.empty();
        }
        return Bridge.changes(write.olderSchema(), write.newerSchema()).stream()
                .filter(change -> change.text().startsWith("- inheritance of "))
                .map(change -> AdviceCode.WEAKENS_SCHEMA.at(
                        declaration(change),
                        "the new schema ends the " + change.text().substring("- ".length())
                                + "; heirs and their devices lose the inherited values. To rename such a field, rename it"
                                + " in both types"));
    }

    /** A reconciler whose pattern has an old name stops, so that its targets do not seem removed. */
    static Stream<Advice> renamedPatterns(AdvisedWrite write) {
        Schema older = write.olderSchema();
        Schema newer = write.newerSchema();
        // A migration that takes a pattern away is refused.
        if (Bridge.bringsMigration(older, newer) || !Bridge.renames(older, newer)) {
            return Stream.empty();
        }
        return write.service().reconcilers().list().stream()
                .filter(each -> each.branch().equals(write.branch())
                        && Bridge.fits(older, each.pattern())
                        && !Bridge.fits(newer, each.pattern()))
                .map(each -> AdviceCode.LOCKS_OUT_PROGRAMS.at(
                        each.name(),
                        "reconciler " + each.name() + " makes no further call, since its pattern " + each.pattern()
                                + " has a renamed field; when nothing is due, stop it, run revtree reconcile --forget "
                                + each.name()
                                + ", and start it with the new pattern"));
    }

    private static String declaration(SchemaChange change) {
        Matcher name = DECLARATION.matcher(change.text());
        return name.lookingAt() ? name.group(1) : change.text();
    }

    static Stream<Advice> plainHistory(AdvisedWrite write) {
        Schema older = write.olderSchema();
        Schema newer = write.newerSchema();
        SecretChanges secrets = Bridge.secretChanges(older, newer);
        List<String> fields = secrets.marked();
        boolean reseals = secrets.hasOtherKey() && !older.secretFields().isEmpty();
        if (fields.isEmpty() && !reseals && isPlainUpgrade(write.intent().schema())) {
            // Nodes then change only if new fields had values as unknown bytes.
            List<String> added = newer.secretFields().stream()
                    .filter(field -> !older.secretFields().contains(field))
                    .toList();
            fields = added.isEmpty() || !write.changesNodes() ? List.of() : added;
        }
        return fields.isEmpty()
                ? Stream.empty()
                : Stream.of(AdviceCode.PLAIN_HISTORY.at(fields.get(0), Bridge.plainHistoryWarning(fields)));
    }

    private static boolean isPlainUpgrade(Intent.@Nullable NewSchema asked) {
        return asked != null && asked.write().edits() == null && asked.write().migration() == null;
    }

    static Stream<Advice> lockOuts(AdvisedWrite write) {
        return Bridge.lockOutWarnings(write.olderSchema(), write.newerSchema()).stream()
                .map(text -> AdviceCode.LOCKS_OUT_PROGRAMS.at(write.branch(), text));
    }

    /** Returns the warnings of a migration that have no code of their own. */
    static Stream<Advice> migrationSteps(AdvisedWrite write) {
        Intent.NewSchema asked = write.intent().schema();
        MigrationSteps steps = asked == null ? null : asked.write().migration();
        if (asked == null || steps == null) {
            return Stream.empty();
        }
        List<String> warnings = new ArrayList<>(asked.warnings());
        Stream.concat(plainHistory(write), lockOuts(write)).map(Advice::text).forEach(warnings::remove);
        if (!steps.maps().isEmpty() && Bridge.bringsMigration(write.olderSchema(), write.newerSchema())) {
            warnings.add("the texts of --map become a public part of the schema, also for readers without a right to"
                    + " these nodes; change confidential values with set instead");
        }
        return warnings.stream().map(text -> AdviceCode.MIGRATION_STEP.at(write.branch(), text));
    }

    /** Before the commit, a command would act on the older schema. */
    static Stream<Advice> idleDeclarations(AdvisedWrite write) {
        Schema older = write.olderSchema();
        Schema newer = write.newerSchema();
        boolean isMade = write.outcome().isCommitted();
        return Stream.of(idleKeys(older, newer), idleRules(older, newer), sensitiveFields(older, newer, Set.of()))
                .flatMap(List::stream)
                .map(each -> each.running(isMade && each.command() != null ? write.onBranch(each.command()) : null));
    }

    /**
     * Returns the advice about new merge keys while deep merges are off.
     *
     * @param older null for the schema of a new tree
     */
    public static List<Advice> idleKeys(@Nullable Schema older, Schema newer) {
        Map<String, String> known = older == null ? Map.of() : older.mergeKeys();
        List<String> lists = newer.mergeKeys().entrySet().stream()
                .filter(key -> !newer.isDeepMerge() && !known.entrySet().contains(key))
                .map(Map.Entry::getKey)
                .toList();
        return Places.of(lists)
                .advice(
                        AdviceCode.NO_EFFECT,
                        names -> "the merge keys of " + names
                                + " have no effect while deep merges are off; --deep-merge switches them on")
                .map(each -> each.running("schema --deep-merge"))
                .toList();
    }

    /**
     * Returns the advice about further rules in a schema whose rules stay off.
     *
     * @param older null to count all rules
     */
    public static List<Advice> idleRules(@Nullable Schema older, Schema newer) {
        long count = newer.hasRules() || (older != null && older.hasRules()) ? 0 : countRules(newer);
        if (count == 0 || (older != null && count <= countRules(older))) {
            return List.of();
        }
        return List.of(AdviceCode.NO_EFFECT
                .at(
                        newer.root().getFullName(),
                        Text.count(count, "declaration has", "declarations have")
                                + " validation rules, which are off; --rules switches them on")
                .running("schema --rules"));
    }

    private static long countRules(Schema schema) {
        return new StoredFiles(schema.files()).countValueRules();
    }

    /**
     * Returns the advice about new fields that annotations call sensitive, and that are not secrets.
     *
     * @param older null for the schema of a new tree
     * @param meant the fields that the owner has declared plain
     */
    public static List<Advice> sensitiveFields(@Nullable Schema older, Schema newer, Collection<String> meant) {
        Set<String> known =
                older == null ? Set.of() : older.plainSensitiveFields().keySet();
        // An owner who marks sensitive fields must learn of those that are left out, however old they are.
        boolean marksSome = known.stream().anyMatch(newer.secretFields()::contains);
        Places plain = new Places();
        Places unfit = new Places();
        List<String> obstacles = new ArrayList<>();
        newer.plainSensitiveFields().forEach((field, obstacle) -> {
            if (meant.contains(field) || (older != null && older.secretFields().contains(field))) {
                return;
            }
            if (obstacle.isEmpty() && !known.contains(field)) {
                plain.add(field);
            } else if (!obstacle.isEmpty() && (marksSome || !known.contains(field))) {
                unfit.add(field);
                obstacles.add(obstacle);
            }
        });
        return Stream.concat(
                        plain.advice(
                                        AdviceCode.UNMARKED_SECRET,
                                        names -> "fields with debug_redact or sensitive are stored in plain text: "
                                                + names + "; --secret marked makes secrets of them")
                                .map(each -> each.running("schema --secret marked")),
                        unfit.advice(
                                AdviceCode.UNMARKED_SECRET,
                                names -> "sensitive fields cannot be secrets, and stay in plain text: " + names + " ("
                                        + (obstacles.size() > 1 ? "the first: " : "") + obstacles.get(0)
                                        + "); keep confidential values out of them"))
                .toList();
    }
}
