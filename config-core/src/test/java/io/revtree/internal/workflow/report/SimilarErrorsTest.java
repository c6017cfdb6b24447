package io.revtree.internal.workflow.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimilarErrorsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | /devices/1 refuses                   | /devices/a%2Fb refuses
            1 | device 1 refuses                     | device A/B refuses
            1 | exit code 1                          | exit code 1
            1 | dial 10.0.0.1:830: timeout           | dial 10.2.0.77:22: timeout
            1 | dial [2001:db8::1]:830               | dial [fe80::a:2f]:830
            1 | no lease for 00:1a:2b:3c:4d:5e       | no lease for 00:1a:2b:3c:4d:ff
            1 | ssh: connect to host north port 22   | ssh: connect to host south port 22
            1 | GET https://north/rpc: 503           | GET https://south.example/rpc: 503
            1 | sw7.ams.example.com is down          | core-b.example.com is down
            2 | GET https://north/rpc: 503           | GET https://north/rpc: 401
            2 | VLAN 4010 is reserved                | VLAN 4011 is reserved
            2 | config.ntp.server is wrong           | config.dns.server is wrong
            2 | java.net.ConnectException: 10.0.0.1  | java.net.BindException: 10.0.0.1
            """)
    void onlyNamesAndAddressesAreIgnored(int groups, String one, String other) {
        assertThat(SimilarErrors.group(Map.of("/devices/1", one, "/devices/a%2Fb", other)))
                .hasSize(groups);
    }
}
