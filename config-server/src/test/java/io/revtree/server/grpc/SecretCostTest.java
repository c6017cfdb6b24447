package io.revtree.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ListValue;
import com.google.protobuf.Value;
import java.util.Collections;
import org.junit.jupiter.api.Test;

/** Tests of the estimate for the values below a marked message. */
class SecretCostTest {

    /** Returns the cost that a mark on a list adds to its equal texts. */
    private static long surcharge(int count, int length) {
        Value text = Value.newBuilder().setStringValue("a".repeat(length)).build();
        byte[] list = ListValue.newBuilder()
                .addAllValues(Collections.nCopies(count, text))
                .build()
                .toByteArray();
        return MessageCost.of(list, 0, ListValue.getDescriptor(), name -> null, field -> field.isRepeated())
                - MessageCost.of(list, 0, ListValue.getDescriptor(), name -> null);
    }

    @Test
    void eachSecretIsChargedOnceWhateverItsLength() {
        assertThat(surcharge(1, 250_000)).isPositive().isEqualTo(surcharge(1, 1));
        assertThat(surcharge(100, 1)).isEqualTo(100 * surcharge(1, 1));
    }
}
