# Proposes updates once a month. The image's tag `node:26-slim` follows the releases of Node 26 by itself.
version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: monthly
    # Most malicious releases are withdrawn within days.
    cooldown:
      default-days: 7
    groups:
      minor-and-patch:
        update-types: [minor, patch]
    ignore:
      # The types describe the oldest Node that Synod supports.
      - dependency-name: '@types/node'
        update-types: ['version-update:semver-major']
      # The editor in the page needs a compiler in JavaScript, and 6 is the last one.
      - dependency-name: typescript
        update-types: ['version-update:semver-major']

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
