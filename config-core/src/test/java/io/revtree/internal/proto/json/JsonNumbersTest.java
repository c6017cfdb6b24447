package io.revtree.internal.proto.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Value;
import io.revtree.sample.Everything;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests for numbers that a double or a float cannot hold. */
class JsonNumbersTest {

    private static final JsonCodec CODEC = new JsonCodec(Everything.getDescriptor());

    private static void assertRefused(String json, Descriptor type, String... parts) {
        assertThatThrownBy(() -> CODEC.read(json, type))
                .as(json)
                .isInstanceOf(InvalidJsonException.class)
                .hasMessageContainingAll(parts);
    }

    private static void assertReads(String json, double number) {
        assertThat(CODEC.read(json, Value.getDescriptor()).toByteString())
                .as(json)
                .isEqualTo(Value.newBuilder().setNumberValue(number).build().toByteString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "9007199254740993",
                "-9007199254740993",
                "9007199254740993.0",
                "9007199254740992.5",
                "9.007199254740993e15",
                "900719925474099300E-2",
                "9123456789012345678",
                "9123456789012345900",
                "9223372036854775807",
                "18446744073709551615",
                "123456789012345678901234567890"
            })
    void freeJsonRefusesALongNumberThatItWouldRound(String number) {
        assertRefused(
                "{\"a\": [" + number + "]}",
                Value.getDescriptor(),
                "$.a[0]",
                number + " has too many digits",
                "in quotes: \"" + number + "\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "9007199254740992",
                "9007199254740994",
                "9223372036854775808",
                "9123456789012346000", // as JavaScript, Go and jq write the next one
                "9.1234567890123459E18", // as Java 17 does
                "9.123456789012346E18", // as Java 19 does
                "1.9999999999999998E23",
                "2.82879384806159008E17",
                "100000000000000000000000",
                "1e23",
                "1.7976931348623157e308",
                "4.9E-324",
                "0.1",
                "3.14159265358979323846264338",
                "0e-999",
                "-0.000"
            })
    void freeJsonTakesANumberAsProgramsWriteADouble(String number) {
        assertReads(number, Double.parseDouble(number));
    }

    @Test
    void everyDoubleReadsBackHoweverItIsPrinted() {
        Random random = new Random(1);
        for (int i = 0; i < 3_000; i++) {
            double number = Math.scalb(i < 1_000 ? 1 : 1 + random.nextDouble(), i < 1_000 ? i : 50 + i % 40);
            assertReads(CODEC.line(Value.newBuilder().setNumberValue(number).build()), number);
            assertReads(String.format(Locale.ROOT, "%.16e", new BigDecimal(number)), number);
            assertReads(new BigDecimal(number).toString().replaceFirst("^\\d{60,}$", "" + number), number);
        }
    }

    @Test
    void aNumberThatWouldBecomeZeroIsRefused() {
        assertRefused("12e-34567", Value.getDescriptor(), "12e-34567 is out of range", "in quotes");
        assertRefused("12e34567", Value.getDescriptor(), "12e34567 is out of range", "in quotes");
        assertRefused("{\"a_double\": 1e-400}", Everything.getDescriptor(), "$.a_double", "a double can hold");
        assertRefused("{\"a_float\": \"-0.1e-50\"}", Everything.getDescriptor(), "$.a_float", "a float can hold");
    }

    @Test
    void fieldsThatAreDeclaredAsFloatOrDoubleRound() {
        assertThat(CODEC.read("{\"a_double\": 9007199254740993, \"a_float\": 16777217}", Everything.getDescriptor())
                        .toByteString())
                .isEqualTo(Everything.newBuilder()
                        .setADouble(0x1p53)
                        .setAFloat(0x1p24f)
                        .build()
                        .toByteString());
    }
}
