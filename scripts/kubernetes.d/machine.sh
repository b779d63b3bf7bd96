#!/usr/bin/env bash
# Runs the control plane or a node of scripts/kubernetes, as PID 1 of its enclosure. The nodes are nested in the control
# plane's enclosure, so they end with it. Usage: machine.sh DIRECTORY/ NODES [NODE]
#
# The control plane is 10.99.0.1, node N is 10.99.0.1N, its pods are in 10.98.N.0/24, and Services are in 10.96.0.0/24.
# The kubelets accept any client, so this network must never be connected to another one.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib.sh"
# shellcheck source-path=SCRIPTDIR source=enclosure.sh
source "$root/scripts/kubernetes.d/enclosure.sh"

dir=${1%/} nodes=$2 await_pause=0.5
config=$root/scripts/kubernetes.d/config
export HOME=$dir/control KUBECONFIG=$dir/control/admin.conf

daemon() { "$@" &>>"/var/log/$1.log" & }

route_to_pods() {
  local n
  for n in $(seq "$nodes"); do
    [[ $(hostname) == "node$n" ]] || ip route add "10.98.$n.0/24" via "10.99.0.1$n"
  done
}

start_api_server() {
  local token
  openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=kubernetes -keyout tls.key -out tls.crt \
    -addext subjectAltName=DNS:kubernetes.default.svc,IP:10.99.0.1,IP:10.96.0.1 2>/dev/null
  token=$(openssl rand -hex 16)
  echo "$token,admin,1,system:masters" >tokens.csv
  kubectl config set-cluster test --server=https://10.99.0.1:6443 "--certificate-authority=$PWD/tls.crt"
  kubectl config set-credentials admin "--token=$token"
  kubectl config set-context test --cluster=test --user=admin
  kubectl config use-context test
  daemon etcd --data-dir /run/etcd
  daemon kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address=10.99.0.1 \
    --tls-cert-file=tls.crt --tls-private-key-file=tls.key --token-auth-file=tokens.csv --authorization-mode=RBAC \
    --service-account-key-file=tls.key --service-account-signing-key-file=tls.key \
    --service-account-issuer=https://kubernetes.default.svc --service-cluster-ip-range=10.96.0.0/24 \
    --enable-admission-plugins=OwnerReferencesPermissionEnforcement "--admission-control-config-file=$config/admission.yaml" \
    --kubelet-preferred-address-types=InternalIP
  await 300 "the API server" kubectl get --raw /readyz
}

run_control_plane() {
  local n
  seal control
  cd "$dir/control"
  ip link add br0 type bridge
  ip address add 10.99.0.1/24 dev br0
  # Without a MAC address of its own, the bridge would change it as nodes are added.
  ip link set br0 address 02:00:00:00:00:01 up
  route_to_pods
  ip route add 10.96.0.0/24 via 10.99.0.11
  start_api_server
  daemon kube-controller-manager --kubeconfig admin.conf --secure-port=0 --leader-elect=false --root-ca-file=tls.crt \
    --flex-volume-plugin-dir=/run/flex
  daemon kube-scheduler --kubeconfig admin.conf --secure-port=0 --leader-elect=false
  for n in $(seq "$nodes"); do
    enclose "node$n" --net "$0" "$dir/" "$nodes" "$n" &
    echo $! >"node$n.pid"
    await 60 "node $n" test -e "$dir/node$n/sealed"
    ip link add "node$n" type veth peer name eth0 netns $!
    ip link set "node$n" master br0 up
  done
  use_cluster_dns
  wait
}

# run_node NUMBER
run_node() {
  local setting volume
  seal "node$1"
  mount --make-rshared /
  await 60 "the network" ip address add "10.99.0.1$1/24" dev eth0
  ip link set eth0 up
  ip route add default via 10.99.0.1
  route_to_pods
  mkdir /run/cni
  sed "s/@NODE@/$1/" "$config/network.conflist" >/run/cni/network.conflist
  # The kubelet exits unless it can write these settings, so it gets plain files in their place.
  for setting in vm/{overcommit_memory,panic_on_oom} kernel/{panic,panic_on_oops,keys/root_max{keys,bytes}}; do
    cat "/proc/sys/$setting" >"/run/${setting##*/}"
    mount --bind "/run/${setting##*/}" "/proc/sys/$setting"
  done
  daemon containerd --config "$config/containerd.toml"
  await 300 containerd ctr version >/dev/null
  daemon kubelet --config "$config/kubelet.yaml" --kubeconfig "$KUBECONFIG" --node-ip "10.99.0.1$1" \
    --node-labels "topology.kubernetes.io/zone=zone$((($1 - 1) % 3 + 1))"
  # The size of the connection tracking table belongs to the whole machine, and must not change.
  daemon kube-proxy --kubeconfig "$KUBECONFIG" --cluster-cidr 10.98.0.0/16 --conntrack-max-per-core 0 --oom-score-adj 0
  for volume in {1..8}; do
    mkdir -p "/var/lib/volumes/$volume"
    sed "s/@NODE@/$1/; s/@VOLUME@/$volume/" "$config/volume.yaml"
  done | kubectl create --validate=false -f - >/dev/null
  touch "$dir/node$1/started"
  # The kubelet deletes a pod's logs with the pod, so keep hard links to them.
  while sleep 2; do cp -alnT /var/log/pods /var/log/all-pods 2>/dev/null || true; done
}

if (($# == 2)); then run_control_plane; else run_node "$3"; fi
