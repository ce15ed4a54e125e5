# Minor and patch updates come as one pull request for each ecosystem. Major ones come singly.
version: 2
updates:
  - package-ecosystem: nuget
    directory: /
    schedule:
      interval: monthly
    groups:
      nuget:
        update-types: [minor, patch]

  - package-ecosystem: npm
    directories: [/web, /test/Tomada.System.Tests/*/npm]
    schedule:
      interval: monthly
    groups:
      npm:
        update-types: [minor, patch]
    ignore:
      # The types follow the oldest supported version of Node.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
