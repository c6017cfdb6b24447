version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      compatible:
        update-types: [minor, patch]
    ignore:
      # These follow the newest Spring Boot.
      - dependency-name: com.google.protobuf:*
      - dependency-name: tools.jackson.core:*
      # Later versions restrict their use.
      - dependency-name: net.jqwik:*
      # The starter is built with Spring Boot 3, and tested with 3 and 4.
      - dependency-name: org.springframework.boot:*
        update-types: [version-update:semver-major]
  - package-ecosystem: npm
    directory: /.ci/site
    schedule:
      interval: monthly
    groups:
      site:
        patterns: ['*']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
