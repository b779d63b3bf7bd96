name: Site

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/build-tools
      - uses: mamba-org/setup-micromamba@v2
        with:
          environment-file: .github/site/environment.yml
      - name: Build the Javadoc
        run: mvn -B --no-transfer-progress -Prelease -DskipTests package
      - name: Build the site with the gRPC reference, and fail on a broken link
        run: mkdocs build
        shell: bash -el {0}
      - uses: actions/upload-artifact@v4
        with:
          name: site
          path: target/site
