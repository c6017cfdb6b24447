package io.revtree.store.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsulJsonTest {

    private static List<ConsulEntry> results(String json) throws IOException {
        return ConsulJson.parse(new StringReader(json.replace('\'', '"')), ConsulJson::results);
    }

    @Test
    void unknownMembersAreSkippedAndNullIsEmpty() throws IOException {
        assertThat(
                        results(
                                "{'Index':3,'Results':[{'Node':null,'KV':{'Flags':18446744073709551615,'Key':'a','Value':'/+8=',"
                                        + "'ModifyIndex':9007199254740993}},{'KV':{'Key':'b','Value':null,'ModifyIndex':2}}],'Errors':null}\n"))
                .extracting(ConsulEntry::key, ConsulEntry::index, ConsulEntry::value)
                .containsExactly(tuple("a", 9007199254740993L, new byte[] {-1, -17}), tuple("b", 2L, new byte[0]));
        assertThat(results("{'Results':null,'Errors':null}")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<html>",
                "null",
                "[]",
                "{}",
                "{'Results':[",
                "{'Results':[]} more",
                "{'Results':[{}]}",
                "{'Results':[{'KV':{'Key':'a'}}]}",
                "{'Results':[{'KV':{'ModifyIndex':1}}]}",
                "{'Results':[{'KV':{'Key':'a','ModifyIndex':'x'}}]}",
                "{'Results':[{'KV':{'Key':'a','ModifyIndex':1,'Value':'?'}}]}"
            })
    void anyOtherTextIsRefused(String json) {
        assertThatThrownBy(() -> results(json)).isInstanceOf(IOException.class);
    }
}
