name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

env:
  # A change gets the default steps. The nightly run, and a run that is started by hand, get all of them.
  SCOPE: ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'all' || '' }}

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      steps: ${{ steps.list.outputs.steps }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        run: echo "steps=$(.ci/run --list ${SCOPE:+"$SCOPE"} | jq -Rnc '[inputs]')" >> "$GITHUB_OUTPUT"

  step:
    name: ${{ matrix.step }}
    needs: list
    strategy:
      fail-fast: false
      matrix:
        step: ${{ fromJSON(needs.list.outputs.steps) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    env:
      STEP: ${{ matrix.step }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The step `behaviour` builds the last release from the history.
          fetch-depth: ${{ matrix.step == 'behaviour' && '0' || '1' }}
      - uses: actions/setup-node@v7
        with:
          node-version: 26.15.1
          cache: npm
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # seekdb runs in a network namespace, which Ubuntu denies to ordinary users.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run ${SCOPE:+"$SCOPE"} "$STEP"

  # One name for a branch's protection to require, whatever the steps are.
  test:
    needs: step
    if: always()
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - run: test '${{ needs.step.result }}' = success

  # No change waits for this job: `test` does not need it.
  macos:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26.15.1
          cache: npm
      - run: brew install mariadb
      - run: npm test

  # No change waits for this job either. Its versions have no pin, so that a new release shows its faults by itself.
  newest:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: latest
      - uses: actions/setup-python@v7
        with:
          python-version: 3.x
          check-latest: true
      - run: npm install --global npm@latest
      - run: npm test
      - if: ${{ !cancelled() }}
        run: node tools/test.ts sdks 'python/(library|conformance)'

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    env:
      COMPOSE_FILE: docker/compose.yaml
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Build the image, and start it beside MySQL
        run: docker compose up --build --wait --wait-timeout 300
      - name: Load the console and work a task
        run: |
          for page in /health/ready / /docs; do
            curl --fail --silent --show-error --output /dev/null "http://127.0.0.1:3000$page"
          done
          spool() { docker compose exec -T spool spool --url http://127.0.0.1:3000 "$@"; }
          spool queues create orders
          spool enqueue orders '"charge"' --thread customer-42
          spool work orders --exec 'cat > /var/lib/spool/worked' --until-empty
          docker compose exec -T spool grep charge /var/lib/spool/worked
          spool check
      - if: failure()
        run: docker compose logs
