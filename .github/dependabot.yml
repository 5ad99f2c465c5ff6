# Offers newer versions of libraries and actions, and at once those that fix a published weakness
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      patches:
        update-types: [patch]
    ignore:
      # later releases changed their terms of use
      - dependency-name: net.jqwik:*
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
  - package-ecosystem: npm
    directories: [/.ci/linters, /release/site]
    schedule:
      interval: monthly
