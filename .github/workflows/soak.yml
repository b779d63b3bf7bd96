name: Gate and soak

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  prove:
    name: ${{ matrix.tests }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The tests install Debian's packages, and create namespaces.
    container:
      image: debian:bookworm
      options: --privileged
    strategy:
      fail-fast: false
      matrix:
        tests:
          - gate
          - soak simulation
          - soak mutants
          - soak torture
          - soak fuzzing
          - soak coordinators
          - soak power
          - soak members
          - soak programs
          - soak jobs
          - soak databases
          - soak postgres
          - soak frameworks
          - soak network
          - soak operations
          - soak upgrades
          - soak kubernetes
          - soak release
    steps:
      - run: apt-get -q update && apt-get -qy install git curl bzip2 procps
      - uses: actions/checkout@v5
        with:
          # The upgrade tests build earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/build-tools
      - uses: mamba-org/setup-micromamba@v2
      - name: Delegate the container's cgroup to the Kubernetes tests
        if: matrix.tests == 'soak kubernetes'
        working-directory: /sys/fs/cgroup
        run: |
          mkdir job
          for pid in $(cat cgroup.procs); do echo "$pid" >job/cgroup.procs || true; done
          sed 's/[a-z_]\+/+&/g' cgroup.controllers >cgroup.subtree_control
          echo "TEST_CGROUP=$PWD" >>"$GITHUB_ENV"
      - run: git config --global --add safe.directory "$PWD" && scripts/prove ${{ matrix.tests }}
      - name: Keep the report and the logs
        if: always()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.tests }}
          path: .prove
          include-hidden-files: true
