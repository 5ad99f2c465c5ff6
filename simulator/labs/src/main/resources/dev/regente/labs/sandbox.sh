# Runs a command in a file system that has only what is named here, read-only, and an empty /tmp in memory.
# Called by "unshare", which has taken away the network and the other processes.
#
#   sh sandbox.sh DIRECTORY PATH... -- COMMAND...
#
# DIRECTORY is an empty one, which other processes go on to see empty.
set -e
PATH=/usr/sbin:/usr/bin:/sbin:/bin
root=$1
shift
mount -t tmpfs -o mode=755,size=32m tmpfs "$root"
mkdir "$root/proc" "$root/tmp" "$root/dev" "$root/before"
while [ "$1" != -- ]; do
    if [ -L "$1" ]; then
        mkdir -p "$root${1%/*}"
        ln -s "$(readlink "$1")" "$root$1"
    elif [ -d "$1" ]; then
        mkdir -p "$root$1"
        mount -o bind,ro "$1" "$root$1"
    else
        mkdir -p "$root${1%/*}"
        : >"$root$1"
        mount -o bind,ro "$1" "$root$1"
    fi
    shift
done
shift
for device in null zero random urandom; do
    : >"$root/dev/$device"
    mount -o bind "/dev/$device" "$root/dev/$device"
done
mount -t proc proc "$root/proc"
cd "$root"
pivot_root . before
umount -l before
cd /tmp
# in a user namespace of its own, the command cannot change these mounts
exec unshare --user --mount -- "$@"
