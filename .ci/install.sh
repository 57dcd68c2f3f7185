# Installs what the steps of .ci/run need, on Debian or Ubuntu, as root or through sudo. Each function does nothing if
# its programs are there.

fail() {
  tail -5 "$temporary/install.log" 2>/dev/null || true
  printf '%s\n\n0 passed, 1 failed\n' "$1"
  exit 1
}

as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"; else sudo -n "$@"; fi
}

apt_get() { as_root env DEBIAN_FRONTEND=noninteractive apt-get -y -qq "$@" >"$temporary/install.log" 2>&1; }

# Without --no-remove, apt resolves a conflict by removing what is installed, such as a contributor's MySQL.
apt_install() { apt_get install --no-install-recommends --no-remove "$@"; }

# Sets `bin` to the folder with the programs of these packages.
conda_install() {
  local folder
  folder=$HOME/.cache/spool-ci/$(echo "$*" | cksum | cut -d' ' -f1)
  bin=$folder/bin
  [ ! -e "$folder/complete" ] || return 0
  echo "Installing $*"
  rm -rf "$folder"
  micromamba create -y -p "$folder" -c conda-forge "$@" >"$temporary/install.log" 2>&1 ||
    fail "$* could not be installed; this needs micromamba and conda-forge."
  touch "$folder/complete"
}

install_databases() {
  # The tests also unpack packages, which needs current lists.
  apt_get update || true
  command -v mariadbd >/dev/null || [ -x /usr/sbin/mariadbd ] ||
    apt_install mariadb-server-core mariadb-client-core ||
    echo 'MariaDB was not installed, perhaps because it conflicts with MySQL. The tests unpack it instead.'
  conda_install mysql-server=9.6.0
  export SPOOL_TEST_MYSQLD=${SPOOL_TEST_MYSQLD:-$bin/mysqld} SPOOL_TEST_REQUIRED_SERVERS=mariadb,mysql
}

find_postgres() { compgen -G '/usr/lib/postgresql/*/bin/postgres' | sort -V | tail -n 1; }

install_postgres() {
  find_postgres >/dev/null || apt_install postgresql || true
  SPOOL_TEST_POSTGRES=${SPOOL_TEST_POSTGRES:-$(find_postgres)} || fail 'PostgreSQL could not be installed.'
  export SPOOL_TEST_POSTGRES
}

install_redis() {
  command -v redis-server >/dev/null || apt_install redis-server || fail 'Redis could not be installed.'
}

# Without the package, the tests look for another browser, and fail if there is none.
install_browser() {
  command -v chromium-headless-shell >/dev/null || command -v google-chrome >/dev/null ||
    apt_install chromium-headless-shell || true
}

# Firefox comes from conda-forge, because Ubuntu's package is a snap. It needs GTK 3, ALSA and X11 from the system.
install_firefox_and_webkit() {
  local suffix=''
  # Debian 13 and Ubuntu 24.04 have renamed two of the libraries.
  if apt-cache show libasound2t64 2>/dev/null | grep '^Package:' >/dev/null; then suffix=t64; fi
  local libraries=("libgtk-3-0$suffix" "libasound2$suffix" libx11-xcb1)
  { command -v WebKitWebDriver && command -v Xvfb && dpkg -s "${libraries[@]}"; } >/dev/null 2>&1 ||
    apt_install webkit2gtk-driver xvfb "${libraries[@]}" || fail 'WebKit and Xvfb could not be installed.'
  conda_install firefox=157.0 geckodriver=0.37.1
  export SPOOL_TEST_FIREFOX=$bin/FirefoxApp/firefox SPOOL_TEST_GECKODRIVER=$bin/geckodriver
  export SPOOL_TEST_WEBKIT_DRIVER=/usr/bin/WebKitWebDriver
}

install_deployment_programs() {
  conda_install kubernetes-helm=4.2.0 docker-compose=5.5.1 actionlint=1.7.12
  export SPOOL_TEST_HELM=$bin/helm SPOOL_TEST_COMPOSE=$bin/docker-compose SPOOL_TEST_ACTIONLINT=$bin/actionlint
}

# Whether the first version that a command prints is at least this one.
has_version() {
  local found
  found=$("${@:2}" 2>&1 | grep -oE '[0-9]+(\.[0-9]+)*' | sed -n 1p) || return 1
  printf '%s\n' "$1" "$found" | sort -VC
}

install_java_and_python() {
  local maven=3.10.3 folder
  has_version 25 javac --version && has_version 3.10 mvn --version && has_version 3.15 python3 --version &&
    python3 -c 'import ensurepip' 2>/dev/null && return 0
  conda_install openjdk=25.0.2 python=3.15.1 maven=3.9.16
  folder=${bin%/bin}
  export JAVA_HOME=$folder/lib/jvm PATH=$folder/apache-maven-$maven/bin:$bin:$PATH
  # conda-forge has no Maven 3.10, so its Maven fetches that one.
  [ -d "$folder/apache-maven-$maven" ] || (
    cd "$folder" && mvn -B org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy -DoutputDirectory=. \
      "-Dartifact=org.apache.maven:apache-maven:$maven:tar.gz:bin" && tar -xzf "apache-maven-$maven-bin.tar.gz"
  ) >"$temporary/install.log" 2>&1 || fail "Maven $maven could not be installed."
  hash -r
}

install_curl_and_jq() {
  { command -v curl && command -v jq; } >/dev/null || apt_install curl jq || fail 'curl and jq could not be installed.'
}

# The race detector needs cgo, and so a C compiler.
install_go() {
  { command -v gcc && [ -e /usr/include/stdlib.h ]; } >/dev/null ||
    apt_install gcc libc6-dev || fail 'A C compiler could not be installed.'
  has_version 1.27 go version && [ "$(go env CGO_ENABLED)" = 1 ] && return 0
  # conda-forge has no Go 1.27, so its Go fetches that one.
  conda_install go-cgo=1.26.3
  export GOTOOLCHAIN=go1.27.5
  # Conda's Go looks for conda's compiler, which works only in an activated environment.
  export PATH=$bin:$PATH CC=gcc CGO_ENABLED=1
}

install_debootstrap() {
  { as_root debootstrap --version && [ -e /usr/share/keyrings/debian-archive-keyring.gpg ]; } >/dev/null 2>&1 ||
    apt_install debootstrap debian-archive-keyring || fail 'debootstrap could not be installed.'
}

install_seekdb_programs() {
  { command -v unshare && command -v ip && python3 -m pip --version; } >/dev/null 2>&1 ||
    apt_install util-linux iproute2 python3-pip || fail 'unshare, ip and pip, which seekdb needs, could not be installed.'
}
