package io.revtree.protovalidate;

import static org.assertj.core.api.Assertions.assertThat;

import build.buf.protovalidate.Config;
import build.buf.protovalidate.Validator;
import build.buf.protovalidate.ValidatorFactory;
import build.buf.protovalidate.exceptions.ValidationException;
import build.buf.validate.FieldPathElement;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.CommitOptions;
import io.revtree.ConfigEditor;
import io.revtree.ConfigRoot;
import io.revtree.FieldPath;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.options.Options;
import io.revtree.protovalidate.samples.LegacyProtos;
import io.revtree.protovalidate.samples.PlantProtos.Plant;
import io.revtree.store.KvStores;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.description.TextDescription;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A tree judges node by node, and only what has changed. Its verdict must be that of protovalidate on the whole message,
 * which a second tree without rules provides.
 */
class WholeMessageTest {

    private static final int EDITS = 100 * Integer.getInteger("revtree.rounds", 1);
    private static final long SEED = Long.getLong("revtree.seed", 1);

    private static final Message VALID = Samples.parse(Plant.getDefaultInstance(), """
            places: 3
            racks { name: "a" slots { watts: 1 } slots { watts: 2 } power { watts: 1 } }
            racks { name: "b" blank: "aa" power { watts: 3 } }
            office { phone: "a" shelves { watts: 1 } legacy { owner: "" } modern { implicit: 1 } }
            drawing { name: "d" cover { watts: 1 } power { watts: 1 } }
            """);

    private static final Validator LIBRARY = ValidatorFactory.newBuilder()
            .withConfig(Config.newBuilder().setExtensionRegistry(predefined()).build())
            .build();

    private final Random random = new Random(SEED);
    private int names;

    private record Node(String path, Message message) {}

    private static ExtensionRegistry predefined() {
        ExtensionRegistry registry = ExtensionRegistry.newInstance();
        LegacyProtos.getDescriptor().getExtensions().forEach(registry::add);
        return registry;
    }

    @ParameterizedTest(name = "dynamic messages: {0}")
    @ValueSource(booleans = {false, true})
    void anEditIsRefusedForExactlyTheViolationsOfTheWholeMessage(boolean isDynamic) throws Exception {
        int refused = 0;
        try (ConfigRoot ruled = tree(isDynamic, true);
                ConfigRoot free = tree(isDynamic, false)) {
            for (int i = 0; i < EDITS; i++) {
                Message before = free.getDeep("/");
                Consumer<ConfigEditor> edit = randomEdit(before);
                edit.accept(free);
                Message after = free.getDeep("/");
                List<String> expected = verdictOfLibrary(after);

                List<Violation> found = Samples.refusalOf(() -> edit.accept(ruled));

                assertThat(texts(found))
                        .as(new TextDescription("seed %s, edit %s:%n%s", SEED, i, after))
                        .isEqualTo(expected);
                if (!expected.isEmpty()) {
                    free.replaceSubtree("/", before);
                    refused++;
                }
            }
        }
        assertThat(refused).isBetween(EDITS / 10, EDITS * 9 / 10);
    }

    @ParameterizedTest(name = "dynamic messages: {0}")
    @ValueSource(booleans = {false, true})
    void aRandomTreeHasExactlyTheViolationsOfTheWholeMessage(boolean isDynamic) throws Exception {
        try (ConfigRoot tree = tree(isDynamic, true)) {
            Message root = tree.get("/");
            for (int i = 0; i < EDITS / 10; i++) {
                tree.with(CommitOptions.standard().ignoreRules())
                        .replaceSubtree("/", randomMessage(root.newBuilderForType(), 4));
                List<Violation> found = new ArrayList<>();

                tree.head().checkRules(found::add);

                Message whole = tree.getDeep("/");
                assertThat(texts(found))
                        .as(new TextDescription("seed %s, tree %s:%n%s", SEED, i, whole))
                        .isEqualTo(verdictOfLibrary(whole));
            }
        }
    }

    private static ConfigRoot tree(boolean isDynamic, boolean hasRules) throws InvalidProtocolBufferException {
        // A descriptor without the generated class keeps the options that the library needs for its own verdict.
        Message initial = isDynamic ? DynamicMessage.parseFrom(Plant.getDescriptor(), VALID.toByteString()) : VALID;
        return ConfigRoot.builder(
                        KvStores.open("memory:"),
                        Schema.builder(initial).rules(hasRules).build())
                .create(initial);
    }

    private static List<String> texts(List<Violation> violations) {
        return violations.stream()
                .map(each -> String.join(" | ", each.path(), each.field(), each.rule(), each.message()))
                .sorted()
                .toList();
    }

    private static List<String> verdictOfLibrary(Message whole) throws ValidationException {
        return texts(LIBRARY.validate(whole).toProto().getViolationsList().stream()
                .map(violation -> located(violation, whole))
                .toList());
    }

    /** Splits the path of the library into that of a node and that of a field. */
    private static Violation located(build.buf.validate.Violation violation, Message whole) {
        Node node = new Node("/", whole);
        FieldPath field = FieldPath.NODE;
        List<FieldPathElement> steps = violation.getField().getElementsList();
        for (int i = 0; i < steps.size(); i++) {
            FieldPathElement step = steps.get(i);
            FieldDescriptor named = node.message.getDescriptorForType().findFieldByName(step.getFieldName());
            // A rule of the field itself has a rule path; one of the child's message has none.
            boolean entersChild = i < steps.size() - 1 || violation.getRule().getElementsCount() == 0;
            if (field.steps().isEmpty() && named != null && isChild(named) && entersChild) {
                node = child(node, named, (int) step.getIndex());
                continue;
            }
            field = field.with(new FieldPath.Name(step.getFieldName()));
            field = switch (step.getSubscriptCase()) {
                case INDEX -> field.with(new FieldPath.Index((int) step.getIndex()));
                case BOOL_KEY -> field.with(new FieldPath.Key(Boolean.toString(step.getBoolKey())));
                case INT_KEY -> field.with(new FieldPath.Key(Long.toString(step.getIntKey())));
                case STRING_KEY -> field.with(new FieldPath.Key(step.getStringKey()));
                default -> field;
            };
        }
        return new Violation(node.path, field.toString(), violation.getRuleId(), violation.getMessage());
    }

    private static boolean isChild(FieldDescriptor field) {
        return field.getOptions().hasExtension(Options.childNode)
                || field.getOptions().getUnknownFields().hasField(Options.CHILD_NODE_FIELD_NUMBER);
    }

    private static String pathOf(Node parent, FieldDescriptor field) {
        return (parent.path.equals("/") ? "" : parent.path) + "/" + field.getName();
    }

    private static Node child(Node parent, FieldDescriptor field, int position) {
        if (!field.isRepeated()) {
            return new Node(pathOf(parent, field), (Message) parent.message.getField(field));
        }
        Message child = (Message) parent.message.getRepeatedField(field, position);
        FieldDescriptor key = field.getMessageType().findFieldByName("name");
        return new Node(pathOf(parent, field) + "/" + (key == null ? position : child.getField(key)), child);
    }

    private static Stream<Node> nodes(Node top) {
        return Stream.concat(
                Stream.of(top),
                top.message.getAllFields().keySet().stream()
                        .filter(WholeMessageTest::isChild)
                        .flatMap(field -> IntStream.range(
                                        0, field.isRepeated() ? top.message.getRepeatedFieldCount(field) : 1)
                                .mapToObj(i -> child(top, field, i)))
                        .flatMap(WholeMessageTest::nodes));
    }

    /** Returns the removal of a node, the addition of one, or a new value for one field. */
    private Consumer<ConfigEditor> randomEdit(Message whole) {
        List<Node> nodes = nodes(new Node("/", whole)).toList();
        Node node = random.nextInt(4) == 0 ? nodes.get(0) : oneOf(nodes);
        FieldDescriptor field = oneOf(node.message.getDescriptorForType().getFields().stream()
                .filter(each -> !each.getName().equals("name"))
                .toList());
        Message.Builder changed = node.message.toBuilder();
        if (isChild(field) && random.nextInt(3) == 0) {
            int count = field.isRepeated() ? node.message.getRepeatedFieldCount(field) : 0;
            String removed = count == 0 ? null : child(node, field, random.nextInt(count)).path;
            return removed == null
                    ? tree -> tree.replaceSubtree(
                            node.path, changed.clearField(field).build())
                    : tree -> tree.remove(removed);
        }
        if (isChild(field)) {
            Message.Builder child = changed.newBuilderForField(field);
            // A copy of another node is often valid.
            List<Node> alike = nodes.stream()
                    .filter(each -> each.message.getDescriptorForType().equals(field.getMessageType()))
                    .toList();
            Message added = alike.isEmpty() || random.nextInt(4) == 0
                    ? randomMessage(child, 2)
                    : named(child.mergeFrom(oneOf(alike).message));
            String path = pathOf(node, field);
            return field.isRepeated() ? tree -> tree.add(path, added) : tree -> tree.put(path, added);
        }
        changed.clearField(field);
        if (random.nextInt(5) > 0) {
            fill(changed, field, 2);
        }
        return tree -> tree.put(node.path, changed.build());
    }

    private Message randomMessage(Message.Builder message, int depth) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (random.nextInt(3) > 0 && (depth > 0 || field.getJavaType() != JavaType.MESSAGE)) {
                fill(message, field, depth - 1);
            }
        }
        return named(message);
    }

    private Message named(Message.Builder message) {
        FieldDescriptor key = message.getDescriptorForType().findFieldByName("name");
        return (key == null ? message : message.setField(key, "n" + (1_000_000 + names++))).build();
    }

    private void fill(Message.Builder message, FieldDescriptor field, int depth) {
        if (!field.isRepeated()) {
            message.setField(field, randomValue(message, field, depth));
            return;
        }
        for (int left = random.nextInt(5); left > 0; left--) {
            message.addRepeatedField(field, randomValue(message, field, depth));
        }
    }

    private Object randomValue(Message.Builder owner, FieldDescriptor field, int depth) {
        int small = random.nextInt(5);
        return switch (field.getJavaType()) {
            case INT -> small;
            case LONG -> (long) small;
            case FLOAT -> (float) small;
            case DOUBLE -> (double) small;
            case BOOLEAN -> small < 2;
            case STRING -> List.of("", "a", "b", "aa", "abc").get(small);
            case BYTE_STRING -> ByteString.copyFrom(new byte[small]);
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(small);
            case MESSAGE -> randomMessage(owner.newBuilderForField(field), depth);
        };
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
