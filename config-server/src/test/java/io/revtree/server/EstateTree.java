package io.revtree.server;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.ConfigSnapshot;
import io.revtree.Schema;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The schema of {@link AccessPropertyTest}, and its trees as maps from the path of a node to its own fields. These maps are the
 * test's model, so no code of the product takes part in them.
 */
final class EstateTree {

    /** The text that everything hidden carries, and that no answer may have. */
    static final String MARKER = "HIDEOUT";

    private static final String TYPES = """
            Root: note=2 size=3:int sites=4:Site* profiles=5:Profile* settings=6:Settings groups=7:Group*
            Site: id=1 note=2? size=3:int? switches=4:Switch* settings=5:Settings steps=6:Step* links=7:Link*
            Switch: id=1 note=2? size=3:int? profile=4 address=5 password=6 ports=7:Port*
            Port: number=1:int note=2 size=3:int
            Link: id=1 slot=4:int note=2 size=3:int
            Profile: id=1 note=2? size=3:int?
            Group: id=1 note=2 size=3:int groups=4:Group*
            Settings: note=2 size=3:int
            Step: note=2 size=3:int""";

    static final Descriptor ROOT = root(TYPES);

    /** The root before two fields were renamed. */
    static final Descriptor EARLIER_ROOT =
            root(TYPES.replace("switches", "racks").replace("note", "label"));

    private static final Map<String, List<String>> KEYS = Map.of(
            "sites", List.of("a", "b", "a%2Fb", MARKER),
            "switches", List.of("s1", "%2A", MARKER),
            "ports", List.of("1", "10"),
            "links", List.of("r1,3", "r%2C1,3"),
            "steps", List.of("0", "1"),
            "profiles", List.of("p", "q", MARKER),
            "groups", List.of("g", "groups"));

    /** All nodes that histories have, each after its parent. */
    static final List<String> NODES = nodesFrom("/");

    /** The nodes that rules and requests name. */
    static final List<String> UNMARKED =
            NODES.stream().filter(path -> !path.contains(MARKER)).toList();

    private EstateTree() {}

    static Schema schema(Descriptor root, String publicKey, boolean inherits) {
        Schema.Builder schema = Schema.builder(root);
        for (Descriptor type : root.getFile().getMessageTypes()) {
            for (FieldDescriptor field : children(type)) {
                schema.child(
                        field.getFullName(),
                        key(field.getMessageType()).stream()
                                .map(FieldDescriptor::getName)
                                .toArray(String[]::new));
            }
        }
        if (inherits) {
            schema.inherits("estate.Switch", "profile", "..");
        }
        return schema.rules()
                .refersTo("estate.Switch.profile", "/profiles")
                .unique("estate.Switch.address")
                .secret("estate.Switch.password")
                .sealWith(publicKey)
                .build();
    }

    /** Returns the type Root among some, whose fields are repeated with {@code *} and optional with {@code ?}. */
    static Descriptor root(String types) {
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder()
                .setName("estate.proto")
                .setPackage("estate")
                .setSyntax("proto3");
        for (String line : types.lines().toList()) {
            List<String> words = List.of(line.split(":? ", -1));
            DescriptorProto.Builder type = file.addMessageTypeBuilder().setName(words.get(0));
            for (String word : words.subList(1, words.size())) {
                String[] parts = word.replaceAll("[*?]", "").split("[=:]", -1);
                FieldDescriptorProto.Builder field = type.addFieldBuilder()
                        .setName(parts[0])
                        .setNumber(Integer.parseInt(parts[1]))
                        .setLabel(
                                word.endsWith("*")
                                        ? FieldDescriptorProto.Label.LABEL_REPEATED
                                        : FieldDescriptorProto.Label.LABEL_OPTIONAL);
                if (word.endsWith("?")) {
                    field.setProto3Optional(true).setOneofIndex(type.getOneofDeclCount());
                    type.addOneofDeclBuilder().setName("_" + parts[0]);
                }
                if (parts.length == 2) {
                    field.setType(FieldDescriptorProto.Type.TYPE_STRING);
                } else if (parts[2].equals("int")) {
                    field.setType(FieldDescriptorProto.Type.TYPE_INT32);
                } else {
                    field.setType(FieldDescriptorProto.Type.TYPE_MESSAGE).setTypeName(".estate." + parts[2]);
                }
            }
        }
        try {
            return FileDescriptor.buildFrom(file.build(), new FileDescriptor[0]).findMessageTypeByName("Root");
        } catch (DescriptorValidationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<FieldDescriptor> children(Descriptor type) {
        return type.getFields().stream()
                .filter(field -> field.getType() == FieldDescriptor.Type.MESSAGE)
                .toList();
    }

    private static List<FieldDescriptor> key(Descriptor type) {
        return type.getFields().stream()
                .filter(field -> List.of("id", "number", "slot").contains(field.getName()))
                .toList();
    }

    private static List<String> nodesFrom(String path) {
        List<String> nodes = new ArrayList<>(List.of(path));
        for (FieldDescriptor field : segments(path).size() < 6 ? children(type(path)) : List.<FieldDescriptor>of()) {
            String place = below(path, field.getName());
            if (field.isRepeated()) {
                Objects.requireNonNull(KEYS.get(field.getName()))
                        .forEach(key -> nodes.addAll(nodesFrom(below(place, key))));
            } else {
                nodes.add(place);
            }
        }
        return nodes;
    }

    static List<String> segments(String path) {
        return path.equals("/") ? List.of() : List.of(path.substring(1).split("/", -1));
    }

    static String below(String path, String segment) {
        return (path.equals("/") ? "" : path) + "/" + segment;
    }

    /** Returns a path without its last segment. The root stays. */
    static String above(String path) {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }

    static String last(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    static boolean isWithin(String path, String top) {
        return path.equals(top) || path.startsWith(below(top, ""));
    }

    /** Returns the nodes above a node, from its parent to the root. */
    static List<String> ancestors(String node) {
        List<String> ancestors = new ArrayList<>();
        for (String path = node; !path.equals("/"); ) {
            path = last(path).equals("settings") ? above(path) : above(above(path));
            ancestors.add(path);
        }
        return ancestors;
    }

    static Descriptor type(String node) {
        Descriptor type = ROOT;
        List<String> segments = segments(node);
        for (int i = 0; i < segments.size(); ) {
            FieldDescriptor field = type.findFieldByName(segments.get(i));
            type = field.getMessageType();
            i += field.isRepeated() ? 2 : 1;
        }
        return type;
    }

    /** Returns a node that has its key alone. */
    static Message keyOnly(String node) {
        Message.Builder own = DynamicMessage.newBuilder(type(node));
        List<FieldDescriptor> key = key(own.getDescriptorForType());
        for (int i = 0; i < key.size(); i++) {
            String part = URLDecoder.decode(last(node).split(",", -1)[i], StandardCharsets.UTF_8);
            own.setField(key.get(i), key.get(i).getType() == FieldDescriptor.Type.INT32 ? Integer.valueOf(part) : part);
        }
        return own.build();
    }

    /** Returns the nodes of a state, with the names that the newer schema has. */
    static SortedMap<String, Message> nodes(ConfigSnapshot state) {
        SortedMap<String, Message> nodes = new TreeMap<>();
        split("/", as(ROOT, state.getDeep("/")), nodes);
        return nodes;
    }

    private static void split(String path, Message node, Map<String, Message> nodes) {
        Message.Builder own = node.toBuilder();
        for (FieldDescriptor field : children(node.getDescriptorForType())) {
            own.clearField(field);
            String place = below(path, field.getName());
            if (field.isRepeated()) {
                for (int i = 0; i < node.getRepeatedFieldCount(field); i++) {
                    Message child = (Message) node.getRepeatedField(field, i);
                    String key = key(field.getMessageType()).stream()
                            .map(part -> URLEncoder.encode(child.getField(part).toString(), StandardCharsets.UTF_8))
                            .collect(Collectors.joining(","));
                    split(below(place, key.isEmpty() ? String.valueOf(i) : key.replace("*", "%2A")), child, nodes);
                }
            } else if (node.hasField(field)) {
                split(place, (Message) node.getField(field), nodes);
            }
        }
        nodes.put(path, own.build());
    }

    /** Returns a node with all below it as one message. */
    static Message joined(String path, SortedMap<String, Message> nodes) {
        Message.Builder node = nodes.getOrDefault(path, keyOnly(path)).toBuilder();
        for (FieldDescriptor field : children(node.getDescriptorForType())) {
            String place = below(path, field.getName());
            if (field.isRepeated()) {
                nodes.subMap(place + "/", place + "0").keySet().stream()
                        .filter(child -> above(child).equals(place))
                        .forEach(child -> node.addRepeatedField(field, joined(child, nodes)));
            } else if (nodes.containsKey(place)) {
                node.setField(field, joined(place, nodes));
            }
        }
        return node.build();
    }

    /** Returns a message as one of another version of its type. */
    static Message as(Descriptor type, Message message) {
        try {
            return DynamicMessage.parseFrom(type, message.toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the layers of a node where switches inherit, weakest first. */
    static List<String> layers(String path, @Nullable Message node) {
        if (node == null || !node.getDescriptorForType().getName().equals("Switch")) {
            return List.of();
        }
        String profile = (String) node.getField(node.getDescriptorForType().findFieldByName("profile"));
        String site = above(above(path));
        return profile.isEmpty() ? List.of(site) : List.of("/profiles/" + profile, site);
    }

    /** Returns nodes with their inherited values. */
    static Map<String, Message> effective(Map<String, Message> nodes) {
        Map<String, Message> all = new TreeMap<>(nodes);
        all.replaceAll((path, own) -> {
            Message.Builder node = own.newBuilderForType();
            layers(path, own).stream()
                    .flatMap(layer -> Stream.ofNullable(nodes.get(layer)))
                    .forEach(layer -> layer.getAllFields()
                            .forEach((field, value) -> node.setField(
                                    node.getDescriptorForType().findFieldByName(field.getName()), value)));
            return node.mergeFrom(own).build();
        });
        return all;
    }
}
