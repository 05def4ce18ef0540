package io.etcdprobe.cli.common;

import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.trace.Input;
import io.etcdprobe.watch.trace.Inputs;
import java.io.PrintStream;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Map;

/**
 * Everything outside of a command: the clock, this machine, the variables and the streams. What it
 * reads passes through the {@link #inputs}, so that a run can be recorded and replayed.
 *
 * @param machine this machine's processes, files and addresses
 * @param variables the process's environment variables, which are not recorded
 */
public record Environment(
    LocalMachine machine, Map<String, String> variables, PrintStream out, PrintStream err) {

  private static final Input<Shell> SHELL = Input.of("shell", Shell.class);

  /** A recording has only the programs of its own steps, so a replay assumes any other. */
  private static final Input<Boolean> PROGRAM =
      Input.of("has program", Boolean.class).as(Input.Role.OPTIONAL);

  private static final Input<String> ZONE = Input.of("time zone", String.class);

  /** Returns the environment of this process. */
  public static Environment system() {
    return system(System.out, System.err);
  }

  /** Returns the environment of this process, with other streams. */
  public static Environment system(PrintStream out, PrintStream err) {
    return new Environment(LocalMachine.SYSTEM, System.getenv(), out, err);
  }

  /** Returns a copy that records or replays what it reads. */
  public Environment through(Inputs inputs) {
    return new Environment(machine.through(inputs), variables, out, err);
  }

  /** Returns the way to read members, logs and all else that this record has no method for. */
  public Inputs inputs() {
    return machine.inputs();
  }

  /** Returns the time of day. */
  public Instant now() {
    return inputs().time(InstantSource.system());
  }

  /** Returns the time of a monotonic clock, in nanoseconds. */
  public long nanoTime() {
    return inputs().nanoTime(System::nanoTime);
  }

  /** Returns this machine's time zone. */
  public ZoneId zone() {
    return ZoneId.of(inputs().read(ZONE, () -> ZoneId.systemDefault().getId()));
  }

  /** Returns the user's shell, without any connection options. */
  public Shell shell() {
    return inputs()
        .read(SHELL, () -> UserShell.of(variables))
        .withPrograms(program ->
            !Boolean.FALSE.equals(
                inputs()
                    .readOrNull(PROGRAM.about(program), () -> UserShell.has(program, variables))));
  }

  /** Returns a description without the variables, which may have a password. */
  @Override
  public String toString() {
    return "Environment";
  }
}
