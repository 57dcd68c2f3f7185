name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']

permissions:
  contents: write

jobs:
  release:
    # This image has Helm.
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26.15.1
      - name: Take the text from the changelog
        run: node tools/package/release-notes.ts "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" > "$RUNNER_TEMP/notes.md"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Install Java, Maven and Python
        run: |
          export temporary=$RUNNER_TEMP
          # shellcheck source=/dev/null
          . .ci/install.sh
          install_java_and_python
          printf 'PATH=%s\nJAVA_HOME=%s\n' "$PATH" "$JAVA_HOME" >> "$GITHUB_ENV"
      - run: npm run package -- --all
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "Spool ${GITHUB_REF_NAME#v}" \
            --notes-file "$RUNNER_TEMP/notes.md" dist/packages/spool* dist/packages/SHA256SUMS
