package io.baton.jepsen.kubernetes.node;

import io.baton.jepsen.machine.TemporaryDirectories;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Provisions the default storage class with directories, and deletes released volumes. Like a new
 * ext4 disk, a new volume belongs to root and contains lost+found.
 */
record VolumeProvisioner(ClusterView view, Path directory) {
  private static final String STORAGE_CLASS = "standard";
  private static final String PROVISIONER = "example.org/directories";

  void start() {
    view.client()
        .resource(
            new StorageClassBuilder()
                .withNewMetadata()
                .withName(STORAGE_CLASS)
                .addToAnnotations("storageclass.kubernetes.io/is-default-class", "true")
                .endMetadata()
                .withProvisioner(PROVISIONER)
                .build())
        .create();
    Background.repeat("provisioner", Duration.ofMillis(500), this::reconcile);
  }

  private void reconcile() throws IOException {
    for (PersistentVolumeClaim claim : view.claims().list()) {
      if (STORAGE_CLASS.equals(claim.getSpec().getStorageClassName())
          && claim.getSpec().getVolumeName() == null) {
        provision(claim);
      }
    }
    for (PersistentVolume volume : view.volumes().list()) {
      if ("Released".equals(volume.getStatus().getPhase())
          && "Delete".equals(volume.getSpec().getPersistentVolumeReclaimPolicy())) {
        TemporaryDirectories.delete(directory.resolve(volume.getMetadata().getName()));
        view.client().resource(volume).delete();
      }
    }
  }

  private void provision(PersistentVolumeClaim claim) throws IOException {
    String name = "pvc-" + claim.getMetadata().getUid();
    Path lostAndFound = Files.createDirectories(directory.resolve(name).resolve("lost+found"));
    Files.setAttribute(lostAndFound, "unix:mode", 0700);
    PersistentVolume volume =
        new PersistentVolumeBuilder()
            .withNewMetadata()
            .withName(name)
            .addToAnnotations("pv.kubernetes.io/provisioned-by", PROVISIONER)
            .endMetadata()
            .withNewSpec()
            .withStorageClassName(STORAGE_CLASS)
            .withAccessModes(claim.getSpec().getAccessModes())
            .withCapacity(claim.getSpec().getResources().getRequests())
            .withPersistentVolumeReclaimPolicy("Delete")
            .withNewHostPath(directory.resolve(name).toString(), "Directory")
            .withNewClaimRef()
            .withNamespace(claim.getMetadata().getNamespace())
            .withName(claim.getMetadata().getName())
            .withUid(claim.getMetadata().getUid())
            .endClaimRef()
            .endSpec()
            .build();
    view.client().resource(volume).serverSideApply();
  }
}
