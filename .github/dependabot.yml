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
      # It follows the newest Spring Boot.
      - dependency-name: com.google.protobuf:*
      # Later versions restrict their use.
      - dependency-name: net.jqwik:*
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
