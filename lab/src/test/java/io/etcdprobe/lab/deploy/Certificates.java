package io.etcdprobe.lab.deploy;

import java.io.IOException;
import java.nio.file.Path;

/** Creates test certificates with openssl. */
public final class Certificates {

  private Certificates() {}

  /** Creates a key and a self-signed certificate for the given name. */
  public static void make(String name, Path key, Path certificate)
      throws IOException, InterruptedException {
    Tool.Result result =
        Tool.run(
            "openssl",
            "req",
            "-x509",
            "-newkey",
            "ec",
            "-pkeyopt",
            "ec_paramgen_curve:prime256v1",
            "-nodes",
            "-days",
            "2",
            "-subj",
            "/CN=" + name,
            "-addext",
            "subjectAltName=DNS:" + name,
            "-keyout",
            key.toString(),
            "-out",
            certificate.toString());
    if (result.status() != 0) {
      throw new IOException(result.output());
    }
  }

  /**
   * Creates the etcd certificates of a control-plane node, with the file names that kubeadm uses.
   *
   * @param address the IP address of the node
   */
  static void makeAsKubeadm(Path directory, String address)
      throws IOException, InterruptedException {
    Tool.Result result =
        Tool.run(
            "sh",
            "-euc",
            """
            cd "$1"
            make() {
              openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 "$@"
            }
            make -subj /CN=etcd-ca -keyout ca.key -out ca.crt
            for name in server peer healthcheck-client; do
              make -CA ca.crt -CAkey ca.key -subj "/CN=$name" -addext "subjectAltName=IP:127.0.0.1,IP:$2" \
                -keyout $name.key -out $name.crt
            done
            """,
            "sh",
            directory.toString(),
            address);
    if (result.status() != 0) {
      throw new IOException(result.output());
    }
  }
}
