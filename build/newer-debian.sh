# Downloads packages of newer Debian suites from this machine's mirror, and verifies them with this machine's keys. It
# installs nothing and does not change apt's configuration.
# Before a script sources this file, it must set "dir" (where to create working directories) and define "give_up
# REASON". It can also set "architecture" and "seconds" (the time limit).
umask 022
for each in apt-get apt-config dpkg-deb awk timeout; do
  command -v "$each" >/dev/null 2>&1 || give_up "$each is not installed"
done
field() { sed -n "s/^$1=//p" /etc/os-release 2>/dev/null | tr -d '"'; }
[ "$(field ID)" = debian ] || give_up "this is not Debian"

mkdir -p "$dir" 2>/dev/null && [ -w "$dir" ] || give_up "$dir is not writable"
dir=$(cd "$dir" && pwd -P)
# Removes what a killed download left behind.
find "$dir" -maxdepth 1 -name '.fetch.*' -mmin +60 -exec rm -rf {} +
work=$(mktemp -d "$dir/.fetch.XXXXXX")
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM
mkdir -p "$work/sources" "$work/lists/partial" "$work/cache/archives/partial" "$work/empty"

# Prints this machine's apt sources for the official Debian archive, with the suite replaced.
entries() { # SUITE
  suite=$1
  eval "$(apt-config shell list Dir::Etc::sourcelist/f parts Dir::Etc::sourceparts/d)"
  names="stable oldstable oldoldstable testing unstable sid $(field VERSION_CODENAME)"
  for each in "$list" "$parts"*.list; do
    [ -r "$each" ] && cat "$each" && echo
  done | awk -v names="$names" -v suite="$suite" '
    BEGIN { split(names, list, " "); for (i in list) ours[list[i]] = 1 }
    $1 == "deb" {
      options = ""
      line = $0
      if (match(line, /\[[^]]*\]/)) {
        options = substr(line, RSTART, RLENGTH) " "
        line = substr(line, 1, RSTART - 1) substr(line, RSTART + RLENGTH)
      }
      sub(/#.*/, "", line)
      count = split(line, word, " ")
      for (i = 4; i <= count; i++) if (word[i] == "main" && word[3] in ours) print "deb " options word[2] " " suite " main"
    }' | sort -u >"$sources/debian.list"
  for each in "$parts"*.sources; do
    [ -r "$each" ] && cat "$each" && echo
  done | awk -v names="$names" -v suite="$suite" '
    BEGIN { split(names, list, " "); for (i in list) ours[list[i]] = 1 }
    function finish(  i, n, word, fits, main) {
      n = split(suites, word, " "); for (i = 1; i <= n; i++) if (word[i] in ours) fits = 1
      n = split(components, word, " "); for (i = 1; i <= n; i++) if (word[i] == "main") main = 1
      if (types ~ /(^|[ \t])deb([ \t]|$)/ && fits && main && enabled !~ /^[ \t]*(no|false|off|without|disable|0)[ \t]*$/)
        print "Types: deb\nSuites: " suite "\nComponents: main\n" kept
      types = suites = components = enabled = kept = field = ""
    }
    /^#/ { next }
    /^[ \t]*$/ { finish(); next }
    /^[^ \t]/ { field = tolower(substr($0, 1, index($0, ":") - 1)); value = substr($0, index($0, ":") + 1) }
    /^[ \t]/ { value = $0 }
    field == "types" { types = types " " value; next }
    field == "suites" { suites = suites " " value; next }
    field == "components" { components = components " " value; next }
    field == "enabled" { enabled = value; next }
    { kept = kept $0 "\n" }
    END { finish() }' >"$sources/debian.sources"
  [ -s "$sources/debian.list" ] || [ -s "$sources/debian.sources" ]
}

# apt reads this after the machine's own configuration, so proxies and credentials still apply.
cat >"$work/apt.conf" <<CONF
#clear APT::Update::Pre-Invoke;
#clear APT::Update::Post-Invoke;
#clear APT::Update::Post-Invoke-Success;
APT::Default-Release "";
APT::Sandbox::User "root";
APT::Get::List-Cleanup "false";
Acquire::Languages "none";
Acquire::Retries "1";
Acquire::http::Timeout "10";
Acquire::https::Timeout "10";
Dir::Etc::SourceList "/dev/null";
Dir::Etc::Preferences "/dev/null";
Dir::Etc::PreferencesParts "$work/empty";
Dir::State::Lists "$work/lists";
Dir::State::Status "/dev/null";
Dir::Cache "$work/cache";
${architecture:+APT::Architecture "$architecture"; #clear APT::Architectures; APT::Architectures "$architecture";}
CONF
log=$work/log
# The time limit for all downloads together. etcd and Prometheus take 20s from a nearby mirror.
end=$(($(date +%s) + ${seconds:-300}))
apt() {
  left=$((end - $(date +%s)))
  [ "$left" -gt 0 ] || { echo "E: timed out" >>"$log"; return 1; }
  (cd "$work" && timeout -k 5 "$left" apt-get -c apt.conf -o Dir::Etc::SourceParts="$sources" -q -y "$@") \
    </dev/null >>"$log" 2>&1
}

# fetch SUITE PACKAGES...: downloads the packages and unpacks them into $work/unpacked.
fetch() {
  suite=$1
  shift
  rm -rf "$work/unpacked" "$work"/*.deb
  sources=$work/sources/$suite
  if [ ! -d "$sources" ]; then
    mkdir "$sources"
    entries "$suite" || { echo "E: no entry for Debian itself in apt's sources" >>"$log"; return 1; }
    # Not every source has this suite, so errors are ignored here. The download fails if none has it.
    apt update || true
  fi
  for each; do
    apt download "$each/$suite" || return 1
  done
  for each in "$work"/*.deb; do
    dpkg-deb -x "$each" "$work/unpacked" >>"$log" 2>&1 || return 1
  done
}

# Prints only the first error, because it causes the others.
reason() {
  said=$(sed -n 's/^[EW]: //p' "$log" | head -n 1 | cut -c 1-200)
  echo "${said:-$(tail -n 1 "$log")}"
}
