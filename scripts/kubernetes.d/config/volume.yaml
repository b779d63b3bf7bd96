---
apiVersion: v1
kind: PersistentVolume
metadata: {name: node@NODE@-@VOLUME@}
spec:
  storageClassName: local
  capacity: {storage: 2Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /var/lib/volumes/@VOLUME@}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node@NODE@]}]
