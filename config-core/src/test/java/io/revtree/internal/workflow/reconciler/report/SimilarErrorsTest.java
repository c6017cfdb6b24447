package io.revtree.internal.workflow.reconciler.report;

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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /sites/x/hosts/x-ap1   | bad on x-ap1          | /sites/y/hosts/y-core  | bad on y-core
            /sites/x-1/hosts/x     | bad on x in x-1       | /sites/y/hosts/b       | bad on b in y
            /sites/x/hosts/hosts-1 | bad on hosts-1        | /sites/x/hosts/b       | bad on b
            /links/a,a-2           | a to a-2 is down      | /links/b,c             | b to c is down
            /racks/1/hosts/a       | exit code 1: a is bad | /racks/2/hosts/b       | exit code 1: b is bad
            /sites/on/hosts/a      | bad on a              | /sites/x/hosts/b       | bad on b
            /hosts/1               | exit code 1: 1 is bad | /hosts/2               | exit code 1: 2 is bad
            /hosts/Core-a          | dial Core-a:22        | /hosts/b               | dial b:22
            /hosts/core            | core.example.com down | /hosts/ap1             | ap1.example.com down
            /hosts/a_10.0.0.1      | a_10.0.0.1 is bad     | /hosts/b               | b is bad
            """)
    void keysThatOverlapOtherWordsSplitNoGroup(String path, String error, String otherPath, String otherError) {
        assertThat(SimilarErrors.group(Map.of(path, error, otherPath, otherError)))
                .hasSize(1);
    }
}
