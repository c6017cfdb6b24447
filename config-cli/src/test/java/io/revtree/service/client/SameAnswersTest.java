package io.revtree.service.client;

import static io.revtree.service.client.ServedSite.COMMIT;
import static io.revtree.service.client.ServedSite.DRY_RUN;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.Value;
import io.revtree.ChangeId;
import io.revtree.ConfigChange;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.LogQuery;
import io.revtree.MergeConflictException;
import io.revtree.PageRequest;
import io.revtree.RuleViolationException;
import io.revtree.UnexpectedChangeException;
import io.revtree.service.Comparison;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.TreeHead;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Condition;
import io.revtree.service.request.DiffRequest;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Search;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The client carries odd values, paths and schemas as the service behind it has them. {@code ShellParityTest} compares the commands. */
class SameAnswersTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    private static final List<String> TEXTS = List.of(
            "a", "", ".", "..", "a/b", "a,b", "%2F", "+ &=?#", "\"\\\n\r\0", "ü\u2028😀", "*", "@files", "null");

    private static final List<Double> NUMBERS =
            List.of(Double.NaN, Double.NEGATIVE_INFINITY, -0.0, Double.MIN_VALUE, 0.1);

    private final ServedSite site = new ServedSite();

    @AfterEach
    void close() {
        site.close();
    }

    /** Returns the common answer of both services, as text. */
    private String same(Object what, Function<TreeService, @Nullable Object> call) {
        String expected = answer(site.local, call);
        assertThat(answer(site.remote, call)).as("%s", what).isEqualTo(expected);
        return expected;
    }

    private void assertSame(Object what, Function<TreeService, @Nullable Object> call) {
        assertThat(same(what, call)).isNotNull();
    }

    private static String answer(TreeService service, Function<TreeService, @Nullable Object> call) {
        try {
            return shown(call.apply(service), service);
        } catch (ConfigException e) {
            Object more = e instanceof MergeConflictException conflict
                    ? conflict.conflicts()
                    : e instanceof UnexpectedChangeException unexpected
                            ? unexpected.preview()
                            : e instanceof RuleViolationException refused ? refused.violations() : null;
            return List.<Object>of(
                            e.getClass().getSimpleName(), RequestException.kindOf(e), String.valueOf(e.getMessage()))
                    + shown(more, service);
        }
    }

    /** Returns all that an answer has. A message shows its bytes, and the names and types of its schema. */
    private static String shown(@Nullable Object answer, TreeService service) {
        if (answer instanceof Conflict.Values values) {
            return Arrays.asList(values.base(), values.ours(), values.theirs()).toString();
        }
        if (answer instanceof Message message) {
            return HexFormat.of().formatHex(message.toByteArray())
                    + service.codec().line(message);
        }
        if (answer instanceof Stream<?> stream) {
            try (stream) {
                return shown(stream.toList(), service);
            }
        }
        if (answer instanceof Comparison.Changes changes) {
            List<ConfigChange> all = new ArrayList<>();
            changes.forEach(all::add);
            return shown(all, service);
        }
        if (answer instanceof List<?> list) {
            return list.stream().map(item -> shown(item, service)).toList().toString();
        }
        if (answer instanceof Record) {
            List<@Nullable Object> parts = new ArrayList<>();
            for (RecordComponent part : answer.getClass().getRecordComponents()) {
                try {
                    parts.add(part.getAccessor().invoke(answer));
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException(e);
                }
            }
            return shown(parts, service);
        }
        return answer instanceof Descriptor type ? type.getFullName() : String.valueOf(answer);
    }

    private static <T> T pick(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    private static Message oddItem(Descriptor type, String id, int levels, Random random) {
        String text = pick(TEXTS, random);
        Any any = Any.newBuilder()
                .setTypeUrl("type.googleapis.com/" + pick(List.of("Extra", "Item", "Unknown"), random))
                .setValue(random.nextBoolean() ? StringValue.of(text).toByteString() : ByteString.copyFromUtf8(text))
                .build();
        Value free = random.nextBoolean()
                ? Value.newBuilder().setNumberValue(pick(NUMBERS, random)).build()
                : Value.newBuilder()
                        .setStructValue(Struct.newBuilder().putFields(text, Value.getDefaultInstance()))
                        .build();
        List<Object> values = List.<Object>of(
                text,
                pick(NUMBERS, random),
                random.nextLong(),
                any,
                free,
                Timestamp.newBuilder()
                        .setSeconds(random.nextLong() >> random.nextInt(64))
                        .build());
        DynamicMessage.Builder item = DynamicMessage.newBuilder(type).setField(type.findFieldByNumber(1), id);
        for (int i = 0; i < values.size(); i++) {
            FieldDescriptor field = type.findFieldByNumber(i + 2);
            if (random.nextBoolean()) {
                item.setField(
                        field,
                        values.get(i) instanceof Message inner ? as(field.getMessageType(), inner) : values.get(i));
            }
        }
        if (levels > 0) {
            item.addRepeatedField(
                    type.findFieldByName("parts"), oddItem(type, pick(TEXTS, random), levels - 1, random));
        }
        UnknownFieldSet.Field unknown =
                UnknownFieldSet.Field.newBuilder().addVarint(random.nextLong()).build();
        return item.setUnknownFields(
                        random.nextBoolean()
                                ? UnknownFieldSet.newBuilder()
                                        .addField(99, unknown)
                                        .build()
                                : UnknownFieldSet.getDefaultInstance())
                .build();
    }

    private static Message as(Descriptor type, Message message) {
        try {
            return DynamicMessage.parseFrom(type, message.toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Write randomWrite(TreeHead head, Random random) {
        String id = pick(TEXTS.subList(0, 10), random);
        String path = ConfigPath.parse("/items").key(id).toString();
        Descriptor type = head.place("/single").type();
        Message item = oddItem(type, id, 0, random);
        Message deep = oddItem(type, id, 2, random);
        Edit edit = pick(
                List.<Edit>of(
                        new Edit.Put(path, item, false),
                        new Edit.Put(path, deep, true),
                        new Edit.Put("/single", deep, true),
                        new Edit.Add("/items", deep, true),
                        new Edit.Add("/notes", item, false),
                        new Edit.PutChildren(path + "/parts", List.of(deep)),
                        new Edit.Remove(path),
                        new Edit.Update(path, new Patch.Fields(item, List.of("ratio", "any"))),
                        new Edit.Update(path, new Patch.Leaves("$.edits[0]", item, List.of())),
                        new Edit.Update(path, new Patch.Assigned(List.of("text=" + pick(TEXTS, random))))),
                random);
        Condition condition = pick(
                List.<Condition>of(
                        new Condition.Unchanged(path),
                        new Condition.Absent(path),
                        new Condition.Present(path),
                        new Condition.Tagged(
                                "/", List.of("0-0", head.tag("/", 0).toString()), random.nextBoolean())),
                random);
        return switch (random.nextInt(12)) {
            case 0 -> new Write.Undo(path);
            case 1 -> new Write.Revert("main~1");
            case 2 -> new Write.Restore(pick(List.of(path, "/notes/0"), random), "main~3", null);
            case 3 -> new Write.Edits(List.of(edit), List.of(), "main~2");
            case 4 -> new Write.Edits(List.of(edit), List.of(condition), null);
            default -> Write.Edits.of(edit);
        };
    }

    @Test
    @Tag("ci")
    void randomWritesOfOddValuesMakeTheSameChanges() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + 150; seed++) {
            long own = seed;
            Function<TreeService, Outcome> preview = service -> {
                TreeHead head = service.head(null);
                return head.write(randomWrite(head, new Random(own * 7_919)), DRY_RUN);
            };
            if (same("seed " + seed, preview::apply).startsWith("[PREVIEWED")) {
                ChangeId id = preview.apply(site.local).changeId();
                if (id != null) {
                    TreeHead head = site.remote.head(null);
                    Write write = randomWrite(head, new Random(own * 7_919));
                    assertThat(head.write(write, new WriteOptions(null, false, id, Choices.NONE, 0, null))
                                    .changes())
                            .isEqualTo(FirstChanges.NONE);
                }
            }
        }
        assertThat(site.root.log().count()).isGreaterThan(40);
        assertSame("all", service -> service.at(null).get("/", -1));
        assertSame("history", service -> service.diff(new DiffRequest("main~40", null, null, false)));
        assertSame("patch", service -> service.jsonPatch(new DiffRequest("main~40", null, null, false)));
        assertSame("found", service -> service.at(null).find(new Search("/**", List.of(), null)));
        assertSame("log", service -> service.at(null).log(LogQuery.ALL.withPath("/items")));
    }

    @Test
    void readsOfAnyPathAreTheSame() {
        site.add("a", "", "..");
        site.assign("main", "/items/a", "n=1");

        Stream.of(
                        "/",
                        "/items",
                        "/items/a",
                        "/items/",
                        "/items/..",
                        "/items/none",
                        "/items/none/parts",
                        "/single",
                        "/single/parts",
                        "/notes/0",
                        "/notes/x",
                        "/itmes",
                        "/items/a/text",
                        "items",
                        "/items/%zz")
                .forEach(this::assertSameReads);
    }

    private void assertSameReads(String path) {
        Map<String, Function<TreeState, Object>> reads = Map.ofEntries(
                Map.entry("place", state -> state.place(path)),
                Map.entry("exists", state -> state.exists(path)),
                Map.entry("get", state -> state.get(path, 1)),
                Map.entry("tag", state -> state.tag(path, -1)),
                Map.entry("children", state -> state.children(path)),
                Map.entry("count", state -> state.count(path)),
                Map.entry("keys", state -> state.keys(path)),
                Map.entry("page", state -> state.keys(path, PageRequest.first(1))),
                Map.entry("list", state -> state.list(path, 0)),
                Map.entry("find", state -> state.find(new Search(path, List.of("n=1"), null))),
                Map.entry("log", state -> state.log(LogQuery.ALL.withPath(path))),
                Map.entry("blame", state -> state.blame(path, false, false)));

        reads.forEach((name, read) -> assertSame(name + " " + path, service -> read.apply(service.at(null))));
        assertSame("diff", service -> service.diff(new DiffRequest("main~2", "main", path, true)));
        assertSame("summary", service -> service.summary(service.at("main~1").commit(), path, 2));
    }

    @Test
    void eachValueHasTheSchemaOfItsOwnState() {
        site.add("a");
        site.assign("main", "/items/a", "text=old");
        var _ = site.root.branch("lab", "main");
        site.upgrade("lab", ServedSite.RENAMED);
        site.assign("lab", "/items/a", "title=theirs");
        site.assign("lab", "/items/a", "owner=ben");
        site.assign("main", "/items/a", "text=ours");
        WriteOptions theirs = new WriteOptions(null, true, null, Choices.of(List.of("theirs"), null), 10, null);

        assertThat(same("diff", service -> service.diff(new DiffRequest("main", "lab", null, false))))
                .contains("ours", "\"owner\"");
        assertThat(same("conflict", service -> service.head(null).write(new Write.Merge("lab"), COMMIT)))
                .contains("MergeConflict");
        assertThat(same("merge", service -> service.head(null).write(new Write.Merge("lab"), theirs)))
                .contains("\"owner\"");
        assertThat(same("old", service -> service.at("main").get("/items/a", 0)))
                .contains("\"text\"");
        assertSame(
                "schema",
                service -> service.at("lab").schema().files().toByteString().hashCode());
    }

    @Test
    void aMergeHasASchemaThatIsNotStoredYet() {
        site.add("a");
        var _ = site.root.branch("lab", "main");
        site.upgrade("lab", ServedSite.RENAMED);
        site.upgrade("main", ServedSite.WITH_OTHER_ANY);
        site.assign("lab", "/items/a", "owner=ben");
        site.assign("main", "/items/a", "any={\"@type\": \"type.googleapis.com/Other\", \"note\": \"x\"}");

        assertThat(same("merge", service -> service.head(null).write(new Write.Merge("lab"), DRY_RUN)))
                .contains("\"owner\"", "\"note\"");
    }
}
