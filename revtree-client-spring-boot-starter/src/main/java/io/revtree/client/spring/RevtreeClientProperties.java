package io.revtree.client.spring;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;

/**
 * The properties {@code revtree.client.*} of an application.
 *
 * @param url URLs of the servers of one tree, such as https://config.example
 * @param tokenFile file with the token, which is read again for each connection
 * @param caFile file with the certificates of private authorities, in PEM
 * @param cache folder for the last values, from which the application starts if no server delivers them
 * @param timeout time after which a silent server counts as lost; 15s by default
 */
@ConfigurationProperties("revtree.client")
record RevtreeClientProperties(
        @DefaultValue List<String> url,
        @Nullable String tokenFile,
        @Nullable String caFile,
        @Nullable String cache,
        @DurationUnit(ChronoUnit.SECONDS) @Nullable Duration timeout) {}
