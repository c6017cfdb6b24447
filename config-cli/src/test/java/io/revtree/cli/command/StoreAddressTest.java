package io.revtree.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreAddressTest {
    @ParameterizedTest
    @CsvSource({
        "rocksdb:./inventory/, inventory",
        "rocksdb:/srv/staging/data, staging/data",
        "redis://ann:secret@db:6379/plant, plant",
        "cassandra://ann:secret@db/inventory?dc=one&tree=plant, inventory/plant",
        "https://db?token=secret, ''"
    })
    void theNameOfATreeHasNeitherHostsNorCredentials(String url, String name) {
        assertThat(new StoreAddress(url).treeName()).isEqualTo(name);
    }
}
