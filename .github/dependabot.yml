version: 2
updates:
  - package-ecosystem: npm
    directories: ['/', '/site']
    schedule:
      interval: monthly
    groups:
      npm:
        patterns: ['*']
  - package-ecosystem: maven
    directories: ['/sdks/java']
    schedule:
      interval: monthly
    groups:
      maven:
        patterns: ['*']
  - package-ecosystem: pip
    directories: ['/sdks/python']
    schedule:
      interval: monthly
    groups:
      pip:
        patterns: ['*']
    # The library's ranges are a promise to its users, so a range changes only if a new version is outside it.
    versioning-strategy: increase-if-necessary
  - package-ecosystem: github-actions
    directories: ['/']
    schedule:
      interval: monthly
    groups:
      github-actions:
        patterns: ['*']
