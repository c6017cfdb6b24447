package io.revtree.spring;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.google.protobuf.Message;
import io.revtree.ChangeId;
import io.revtree.CommitId;
import io.revtree.ConfigSnapshot;
import io.revtree.ConflictValues;
import io.revtree.FieldPath;
import io.revtree.FieldValue;
import io.revtree.RevisionId;
import io.revtree.TransactionId;
import io.revtree.Violation;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Writes and reads protobuf messages with Jackson 2, also within commits, changes and conflicts. */
final class Jackson2Module extends SimpleModule {

    private static final JsonFactory FACTORY = new JsonFactory();

    private final MessageJson json;

    Jackson2Module(MessageJson json) {
        super("revtree");
        this.json = json;
        addSerializer(Message.class, new MessageSerializer(json));
        addSerializer(ConflictValues.class, new ConflictValuesSerializer());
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
            public @Nullable JsonDeserializer<?> findBeanDeserializer(
                    JavaType type, DeserializationConfig config, BeanDescription bean) {
                return GeneratedMessages.isGenerated(type.getRawClass())
                        ? new MessageDeserializer(type.getRawClass(), json)
                        : null;
            }
        });
    }

    private static final class ConflictValuesSerializer extends StdSerializer<ConflictValues> {

        ConflictValuesSerializer() {
            super(ConflictValues.class);
        }

        @Override
        public void serialize(ConflictValues values, JsonGenerator generator, SerializerProvider provider)
                throws IOException {
            provider.defaultSerializeValue(MessageJson.sides(values), generator);
        }
    }

    private static final class FieldValueSerializer extends StdSerializer<FieldValue> {

        FieldValueSerializer() {
            super(FieldValue.class);
        }

        @Override
        public void serialize(FieldValue value, JsonGenerator generator, SerializerProvider provider)
                throws IOException {
            provider.defaultSerializeValue(MessageJson.members(value), generator);
        }
    }

    private static final class MessageSerializer extends StdSerializer<Message> {

        private final MessageJson json;

        MessageSerializer(MessageJson json) {
            super(Message.class);
            this.json = json;
        }

        @Override
        public void serialize(Message message, JsonGenerator generator, SerializerProvider provider)
                throws IOException {
            try (JsonParser parser = FACTORY.createParser(json.write(message))) {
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
        public Message deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            return json.read(context.readTree(parser).toString(), prototype);
        }
    }
}
