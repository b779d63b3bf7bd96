name: Build tools
description: Installs JDK 25 and Maven 3.10. The Maven of the runners and of Debian may be older.

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
        cache: maven
    - name: Install Maven
      shell: bash
      env:
        VERSION: 3.10.3
        SHA512: 7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff
      run: |
        cd "$RUNNER_TEMP"
        archive=apache-maven-$VERSION-bin.tar.gz
        curl -fsSLO --retry 3 "https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$VERSION/$archive"
        sha512sum -c <<<"$SHA512  $archive"
        tar -xf "$archive"
        echo "$PWD/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
