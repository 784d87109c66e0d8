version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: monthly
    # Waiting a week gives a faulty or malicious release time to be withdrawn. Security updates are not delayed.
    cooldown:
      default-days: 7
    groups:
      # Each platform takes the newest version of its own package, so the versions of the bundled Node.js may differ.
      node:
        patterns: ['node-bin-*', 'node-darwin-*', 'node-linux-*', 'node-win-*', '@types/node']
      minor-updates:
        update-types: [minor, patch]
        # A third party republishes this package, so each update is reviewed separately (decision 6).
        exclude-patterns: ['@e965/xlsx']

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly

  - package-ecosystem: docker
    directory: /deploy
    schedule:
      interval: monthly
