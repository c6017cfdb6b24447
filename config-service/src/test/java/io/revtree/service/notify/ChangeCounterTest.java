package io.revtree.service.notify;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ChangeCounterTest {
    private static final String TYPES = """
            name: "teams.proto"
            message_type {
              name: "Team"
              field { name: "id" number: 1 type: TYPE_STRING }
              field { name: "size" number: 2 type: TYPE_INT32 }
              field { name: "members" number: 3 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: ".Member" }
            }
            message_type {
              name: "Member"
              field { name: "id" number: 1 type: TYPE_STRING }
              field { name: "size" number: 2 type: TYPE_INT32 }
            }""";

    @Test
    void aFilterMatchesTheHeirsThatChange() throws Exception {
        Descriptor type = FileDescriptor.buildFrom(
                        TextFormat.parse(TYPES, FileDescriptorProto.class), new FileDescriptor[0])
                .findMessageTypeByName("Team");
        Schema schema = Schema.builder(type)
                .child("Team.members", "id")
                .inherits("Member", "..")
                .build();
        Message.Builder team = DynamicMessage.newBuilder(type);
        TextFormat.merge("members { id: 'a' } members { id: 'b' } members { id: 'c' size: 1 }", team);
        try (KvStore store = KvStores.open("memory:change-counter");
                ConfigRoot root = ConfigRoot.builder(store, schema).create(team.build())) {
            root.setField("/", "size", 2);
            Notification event = new Notification("commit", Instant.EPOCH, "Commit", "/log");
            Predicate<String> matches = path ->
                    ChangeCounter.describe(root, "main~1", "main", root.head().region(List.of(path)), event);

            assertThat(matches).rejects("/members/c").accepts("/members/a");
            assertThat(event.toJson(URI.create("https://page")).toString()).contains("\"paths\":[\"/members/a\"]");
        }
    }
}
