import io.baton.testing.Need;
import io.baton.testing.Programs;
import java.util.List;

/** Installs the programs for {@code scripts/kubernetes}, and prints the PATH that contains them. */
final class Install {
  public static void main(String[] args) {
    List.of(Need.NAMESPACES, Need.KUBERNETES, Need.KUBELET, Need.PACKAGING, Need.CURL, Need.PYTHON)
        .forEach(Need::install);
    System.out.println(String.join(":", Programs.searchPath()));
  }
}
