name: Desktop

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:

permissions:
  contents: read

concurrency:
  group: desktop-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  package:
    name: Test and package
    strategy:
      fail-fast: false
      matrix:
        include:
          - system: ubuntu-24.04
            program: dist/linux-unpacked/slotscope
            browser: /usr/bin/google-chrome
            display: xvfb-run --auto-servernum
          - system: macos-15
            program: dist/mac-arm64/Slotscope.app/Contents/MacOS/Slotscope
            browser: /Applications/Google Chrome.app/Contents/MacOS/Google Chrome
            display: ''
          - system: windows-2025
            program: dist/win-unpacked/Slotscope.exe
            browser: C:\Program Files\Google\Chrome\Application\chrome.exe
            display: ''
    runs-on: ${{ matrix.system }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          cache: npm
          cache-dependency-path: |
            package-lock.json
            packaging/package-lock.json
      - run: npm ci --no-audit --no-fund
      - run: npx --no install-electron
      - name: Tests of the desktop shell
        run: npx --no -- vitest run test/unit/desktop test/integration/desktop
        env:
          SLOTSCOPE_CHROMIUM: ${{ matrix.browser }}
      - name: The app in its own window
        run: ${{ matrix.display }} npx --no -- vitest run test/e2e/desktop/desktop.test.ts
      - name: Packages, signed by nobody
        run: npm run package -- --publish never
        env:
          # Macs need a signature without a name for a pull request, too.
          CSC_FOR_PULL_REQUEST: 'true'
      - name: The packaged program
        run: ${{ matrix.display }} npx --no -- vitest run test/e2e/desktop/packaged.test.ts
        env:
          SLOTSCOPE_PACKAGED: ${{ matrix.program }}
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: packages-${{ matrix.system }}
          path: |
            dist/*.deb
            dist/*.rpm
            dist/*.AppImage
            dist/*.dmg
            dist/*.exe
            dist/*.zip
          if-no-files-found: error
          retention-days: 14

  # Off until the repository has the variable SLOTSCOPE_PUBLISH_TO and the publisher's keys: docs/dev/releasing.md
  release:
    name: Sign and publish
    needs: package
    if: startsWith(github.ref, 'refs/tags/v') && vars.SLOTSCOPE_PUBLISH_TO != ''
    strategy:
      # The first creates the draft that the others add to.
      max-parallel: 1
      matrix:
        system: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    environment: release
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - run: npm ci --no-audit --no-fund
      - run: npm run package -- --publish always
        env:
          SLOTSCOPE_PUBLISH_TO: ${{ vars.SLOTSCOPE_PUBLISH_TO }}
          GH_TOKEN: ${{ github.token }}
          CSC_LINK: ${{ runner.os == 'macOS' && secrets.MAC_CERTIFICATE || runner.os == 'Windows' && secrets.WINDOWS_CERTIFICATE || '' }}
          CSC_KEY_PASSWORD: ${{ runner.os == 'macOS' && secrets.MAC_CERTIFICATE_PASSWORD || runner.os == 'Windows' && secrets.WINDOWS_CERTIFICATE_PASSWORD || '' }}
          APPLE_ID: ${{ secrets.APPLE_ID }}
          APPLE_APP_SPECIFIC_PASSWORD: ${{ secrets.APPLE_APP_SPECIFIC_PASSWORD }}
          APPLE_TEAM_ID: ${{ secrets.APPLE_TEAM_ID }}
