# Provides the build tools: JDK 25 or later, and Maven 3.8 or later. It uses the installed ones if possible. Otherwise
# it downloads them into the clone's target/ directory, without installing them. Source this file and call "tools".

# Lists possible JDK locations: the PATH, and the default and configured locations of Maven's toolchains plugin.
java_homes() {
  env | sed -n 's/^JAVA[^=]*_HOME=//p'
  readlink -f "$(command -v javac)" 2>/dev/null | sed 's,/bin/javac$,,'
  sed -n 's,.*<jdkHome>\(.*\)</jdkHome>.*,\1,p' ~/.m2/toolchains.xml 2>/dev/null || true
  # Nobody chose the JDKs in these places, so skip those that belong to another user.
  find -L /usr/lib/jvm/* /usr/lib64/jvm/* /usr/java/* /usr/jdk/* /usr/local/java/* /opt/java/* /opt/* \
    ~/.jdks/* ~/.m2/jdks/* ~/.gradle/jdks/* ~/.sdkman/candidates/java/* ~/.jenv/versions/* \
    ~/.asdf/installs/java/* ~/.local/share/mise/installs/java/* \
    -prune \( -user 0 -o -user "$(id -u)" \) ! -perm -002 -print 2>/dev/null || true
}

# tools CLONE: sets JAVA_HOME and PATH, and sets $jdk to the JDK's path. On failure, it prints the reason and returns 1.
tools() {
  if [ -n "${JAVA_HOME:-}" ] && [ ! -x "$JAVA_HOME/bin/java" ]; then
    echo "${0##*/}: JAVA_HOME is $JAVA_HOME, which has no bin/java. Correct it or unset it." >&2
    return 1
  fi
  jdk=$(java_homes | while read -r each; do
    if [ -x "$each/bin/javac" ] && grep -qs '^JAVA_VERSION="\(2[5-9]\|[3-9][0-9]\)' "$each/release"; then
      echo "$each"
      break
    fi
  done)
  [ -n "$jdk" ] || jdk=$("$1/build/jdk" "$1/target/jdk") || return 1
  export JAVA_HOME="$jdk"

  case $(cd / && MAVEN_ARGS='' mvn --version 2>/dev/null | sed -n 's/.*Apache Maven \([0-9.]*\).*/\1/p') in
    3.[89]* | 3.[1-9][0-9]* | [4-9]*) return ;;
  esac
  maven=$("$1/build/maven" "$1/target/maven" "$jdk") || return 1
  PATH=$maven/bin:$PATH
}
