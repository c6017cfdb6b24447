package io.revtree.spring;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.internal.fault.InvalidSchemaException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;

/** Instances of the classes that protoc generates. */
final class GeneratedMessages {

    private GeneratedMessages() {}

    /** Returns whether a class is one that protoc generated for a message. */
    static boolean isGenerated(Class<?> type) {
        return Message.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers());
    }

    /**
     * Returns the default instance of a generated class.
     *
     * @throws io.revtree.ConfigException if protoc did not generate the class
     */
    static Message defaultInstance(Class<?> type) {
        try {
            if (type.getMethod("getDefaultInstance").invoke(null) instanceof Message message) {
                return message;
            }
        } catch (NoSuchMethodException | IllegalAccessException | InvocationTargetException e) {
            // The class is not a generated one.
        }
        throw new InvalidSchemaException(type.getName() + " is not a class that protoc generated for a message");
    }

    /** Returns a message with the same content as a message of the same type, as another class. */
    static Message as(Message prototype, Message other) {
        try {
            return prototype.newBuilderForType().mergeFrom(other.toByteString()).buildPartial();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("protobuf cannot read its own bytes", e);
        }
    }
}
