apiVersion: v2
name: baton
description: The coordinators of a Baton cluster
type: application
# scripts/release replaces both versions with that of the container image.
version: 0.7.0
appVersion: 0.7.0
kubeVersion: ">=1.26.0-0"
