package io.revtree.spring;

import com.google.protobuf.Message;
import io.revtree.ChangeId;
import io.revtree.CommitId;
import io.revtree.ConfigSnapshot;
import io.revtree.Conflict;
import io.revtree.FieldPath;
import io.revtree.FieldValue;
import io.revtree.RevisionId;
import io.revtree.TransactionId;
import io.revtree.Violation;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdSerializer;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** Writes and reads protobuf messages with Jackson, also within commits, changes and conflicts. */
final class RevtreeJacksonModule extends SimpleModule {

    private static final JsonFactory FACTORY = new JsonFactory();

    private final MessageJson json;

    RevtreeJacksonModule(MessageJson json) {
        super("revtree");
        this.json = json;
        addSerializer(Message.class, new MessageSerializer(json));
        addSerializer(Conflict.Values.class, new ConflictValuesSerializer());
        addSerializer(FieldValue.class, new FieldValueSerializer());
        addSerializer(FieldPath.class, ToStringSerializer.instance);
        addSerializer(ChangeId.class, ToStringSerializer.instance);
        addSerializer(CommitId.class, ToStringSerializer.instance);
        addSerializer(RevisionId.class, ToStringSerializer.instance);
        addSerializer(TransactionId.class, ToStringSerializer.instance);
        setMixInAnnotation(ConfigSnapshot.class, SnapshotAsCommit.class);
        setMixInAnnotation(Violation.class, ViolationMembers.class);
    }

    @Override
    public void setupModule(SetupContext context) {
        super.setupModule(context);
        context.addDeserializers(new Deserializers.Base() {
            @Override
            public @Nullable ValueDeserializer<?> findBeanDeserializer(
                    JavaType type, DeserializationConfig config, BeanDescription.Supplier bean) {
                return hasDeserializerFor(config, type.getRawClass())
                        ? new MessageDeserializer(type.getRawClass(), json)
                        : null;
            }

            @Override
            public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
                return GeneratedMessages.isGenerated(type);
            }
        });
    }

    private static final class ConflictValuesSerializer extends StdSerializer<Conflict.Values> {

        ConflictValuesSerializer() {
            super(Conflict.Values.class);
        }

        @Override
        public void serialize(Conflict.Values values, JsonGenerator generator, SerializationContext provider) {
            provider.writeValue(generator, MessageJson.sides(values));
        }
    }

    private static final class FieldValueSerializer extends StdSerializer<FieldValue> {

        FieldValueSerializer() {
            super(FieldValue.class);
        }

        @Override
        public void serialize(FieldValue value, JsonGenerator generator, SerializationContext provider) {
            provider.writeValue(generator, MessageJson.members(value));
        }
    }

    private static final class MessageSerializer extends StdSerializer<Message> {

        private final MessageJson json;

        MessageSerializer(MessageJson json) {
            super(Message.class);
            this.json = json;
        }

        @Override
        public void serialize(Message message, JsonGenerator generator, SerializationContext context) {
            try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), json.write(message))) {
                parser.nextToken();
                generator.copyCurrentStructure(parser);
            }
        }
    }

    private static final class MessageDeserializer extends StdDeserializer<Message> {

        private final Message prototype;
        private final MessageJson json;

        MessageDeserializer(Class<?> type, MessageJson json) {
            super(type);
            this.prototype = GeneratedMessages.defaultInstance(type);
            this.json = json;
        }

        @Override
        public Message deserialize(JsonParser parser, DeserializationContext context) {
            return json.read(context.readTree(parser).toString(), prototype);
        }
    }
}
