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
  - package-ecosystem: docker
    directories: ['/docker']
    schedule:
      interval: monthly
    ignore:
      # The image's major version of Node changes together with that of CI.
      - dependency-name: node
        update-types: ['version-update:semver-major']
  # No group, so that you can decline a Prometheus without long-term support and still take the other images.
  - package-ecosystem: docker-compose
    directories: ['/docker']
    schedule:
      interval: monthly
    ignore:
      # Compose builds this image.
      - dependency-name: spool
      # Another line of a database converts the data in users' volumes for good, or refuses it.
      - dependency-name: mysql
        update-types: ['version-update:semver-major', 'version-update:semver-minor']
      - dependency-name: oceanbase/seekdb
        update-types: ['version-update:semver-major', 'version-update:semver-minor']
      # The line of HAProxy changes together with the one on which the tests run its configuration.
      - dependency-name: haproxy
        update-types: ['version-update:semver-major', 'version-update:semver-minor']
