name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: test-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    # Debian 12 with micromamba. Some tests make network and mount namespaces.
    container:
      image: mambaorg/micromamba:debian12
      options: --user root --privileged --init --shm-size 10g
    # The full tier takes longer than one job may.
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON((github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && '[1, 2, 3, 4]' || '[0]') }}
    env:
      TIER: ${{ matrix.part > 0 && format('full --part {0}/4', matrix.part) || '' }}
    timeout-minutes: 360
    steps:
      - run: apt-get update -qq && apt-get install -y -qq --no-install-recommends git
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .nvmrc
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run $TIER
