# Makes a minimal Debian in the folder $system, and runs commands in it. Source this file.
#
# REQUIRES: the user is root, and the working directory is the root of the source tree.
# shellcheck disable=SC2154  # The caller sets $system.

# Sets $system to a new folder, which is deleted when the script ends.
use_temporary_system() {
    # /tmp is often in memory, and mounted without device files.
    system=$(mktemp -d -p /var/tmp)
    trap 'rm -rf --one-file-system "$system"' EXIT
}

# install_debian SUITE [DEBOOTSTRAP_OPTION...] : uses this machine's apt mirror.
install_debian() {
    local mirror
    third_party/install debootstrap
    mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI)' | grep -m1 -E '/debian/?$' || true)
    echo "Installing Debian $1 in $system ..."
    install -d -m 755 "$system"
    if ! unshare --mount debootstrap --variant=minbase "${@:2}" "$1" "$system" ${mirror:+"$mirror"} |
        sed '/^I: /d'; then
        echo "debootstrap could not install $1." >&2
        exit 1
    fi
    # Reach the network in the same way as this machine does.
    cp /etc/hosts "$system/etc"
    apt-config dump | sed -nE '/^Acquire::(https?|Check-Valid-Until|Check-Date)(::| )/p' \
        >"$system/etc/apt/apt.conf.d/90host"
    if [ -d /usr/local/share/ca-certificates ]; then
        cp -rL /usr/local/share/ca-certificates "$system/usr/local/share"
    fi
    echo force-unsafe-io >"$system/etc/dpkg/dpkg.cfg.d/unsafe-io"
}

# in_system [NAME=VALUE...] COMMAND... : the mounts and all processes end with the command.
in_system() {
    unshare --mount --pid --fork --kill-child sh -ec '
        mount -t proc proc "$0/proc"
        mount --rbind /dev "$0/dev"
        exec chroot "$0" /usr/bin/env -i PATH=/usr/sbin:/usr/bin "$@"' "$system" "$@"
}

# Prints a tar archive of the work tree, with uncommitted changes.
archive_sources() {
    git ls-files -z --cached --others --exclude-standard |
        tar -c --format=posix --null --files-from=- --ignore-failed-read
}
