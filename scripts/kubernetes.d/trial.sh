# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/kubernetes and lib.sh.
# Prepares the applications' images and the working directory of the trial, and runs it.

spring_example=$root/examples/spring-billing/target

build_starter_if_needed() {
  if [[ ! -e $spring_example/built ]] ||
    is_newer "$spring_example/built" "$root"/{pom.xml,proto,common,client,examples/spring-billing}; then
    check_build_tools
    echo "Building the Spring Boot starter ..."
    package examples/spring-billing "$spring_example/built"
  fi
}

# The Spring Boot application takes the few libraries that it needs from the billing example.
add_application_images() {
  local files=$dir/applications name
  for name in my-scheduler my-service; do install -D "$root/scripts/kubernetes.d/service.py" "$files/plain/usr/bin/$name"; done
  add_image jobs "$files/plain"
  mkdir -p "$files/spring/app"
  unzip -qj "$spring_example/billing.jar" -d "$files/spring/app" \
    BOOT-INF/lib/{baton,slf4j,logback,jakarta.annotation,micrometer-{commons,observation}}'-*' \
    BOOT-INF/lib/spring-{aop,beans,boot,boot-autoconfigure,context,core,expression,jcl}'-[0-9]*'
  "$(dirname "$(readlink -f "$java")")/javac" -proc:none -cp "$files/spring/app/*" -d "$files/spring/app" \
    "$root/scripts/kubernetes.d/EmbeddedApplication.java"
  add_image jobs-spring "$files/spring" --java -- java -XX:TieredStopAtLevel=1 -cp '/app:/app/*' trial.EmbeddedApplication
  rm -r "$files"
}

# trial [--manifests DIR] [STEP...]
trial() {
  local manifests=$root/deploy/target/baton step
  if [[ ${1:-} == --manifests ]]; then
    [[ -d ${2:-}/examples ]] || bad_arguments
    manifests=$(realpath "$2")
    shift 2
  fi
  for step in "$@"; do
    [[ $step =~ ^(admission|embedded|warm|cold|pod-label|upgrade|lost-volume|evictions|scaling|recovery)$ ]] || bad_arguments
  done
  dir=$target/trial
  mkdir -p "$target"
  exec 9>"$target/trial.lock"
  flock -n 9 || fail "another trial is already using $dir."
  prepare
  build_starter_if_needed
  add_application_images
  mkdir "$dir/work"
  ln -s "$manifests"/{examples,helm} "$dir/work"
  # unshare ignores SIGTERM, so this script stays to end it.
  trap 'down; rm -rf "$dir"/{images,pods,control/etcd}' EXIT
  "${sandboxed_java[@]}" io.baton.jepsen.kubernetes.TrialMain "$dir/" "$root/docs/operations/kubernetes.md" "$@" &
  echo $! >"$dir/cluster.pid"
  wait $!
}
