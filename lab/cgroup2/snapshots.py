"""Prints, every 2 seconds, one JSON line with the files that changed. A file that is gone has the value null."""
import glob
import json
import os
import time

CGROUP = ("cgroup.controllers cgroup.type cgroup.procs io.stat io.pressure io.max cpu.stat cpu.max memory.current"
          " memory.stat").split()
MACHINE = ("/proc/uptime /proc/meminfo /proc/diskstats /proc/pressure/io /proc/pressure/cpu /proc/pressure/memory"
           " /proc/self/cgroup /proc/self/mountinfo /proc/2/stat /sys/class/block/vda/dev /sys/class/block/vda/stat"
           " /sys/fs/cgroup/cpu.stat /sys/fs/cgroup/cpu.max /sys/fs/cgroup/io.max").split()


def snapshot(before):
    files = {}

    def read(path):
        try:
            with open(path, "rb", buffering=0) as file:
                files[path] = file.read().decode(errors="replace")
        except OSError:
            pass
        return files.get(path, "")

    for path in MACHINE:
        read(path)
    flushing = int(files["/proc/meminfo"].partition("Writeback:")[2].split()[0]) > 1000
    groups = ["/host/sys/fs/cgroup"]
    for group in groups:
        for name in CGROUP:
            text = read(f"{group}/{name}")
            if name == "memory.stat" and text:
                kept = [line for line in text.splitlines(True) if line.startswith(("file_dirty", "file_writeback"))]
                files[f"{group}/{name}"] = "".join(kept)
        try:
            if os.stat(group).st_nlink > 2:
                groups += [each.path for each in os.scandir(group) if each.is_dir()]
        except OSError:
            pass
    for name in os.listdir("/var/log/containers"):
        try:
            files["/var/log/containers/" + name] = os.readlink("/var/log/containers/" + name)
        except OSError:
            pass
    for process in glob.glob("/proc/[0-9]*"):
        stat = read(process + "/stat")
        if not stat or int(stat.rpartition(")")[2].split()[6]) & 0x200000:  # PF_KTHREAD
            continue
        read(process + "/cgroup")
        if written(read(process + "/io")) != written(before.get(process + "/io", "")):
            read(process + "/mountinfo")
            for link in glob.glob(process + "/fd/*"):
                try:
                    target = os.readlink(link)
                except OSError:
                    continue
                if target.startswith("/") and read(link.replace("/fd/", "/fdinfo/")):
                    files[link] = target
        if "(containerd-shim)" in stat and flushing:
            for task in glob.glob(process + "/task/*"):
                if not read(task + "/syscall").startswith("166 "):  # umount2
                    files.pop(task + "/syscall", None)
    return files


def written(io):
    return io.partition("\nwrite_bytes: ")[2].partition("\n")[0] or "0"


last = {}
while True:
    now = snapshot(last)
    changed = {path: now.get(path) for path in sorted(now.keys() | last.keys()) if now.get(path) != last.get(path)}
    print(json.dumps(changed), flush=True)
    last = now
    time.sleep(2 - time.monotonic() % 2)
