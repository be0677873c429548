#!/usr/bin/env bash
# Builds three images from the release of this checkout: NAME:TAG (the command line), NAME-node:TAG and NAME-agent:TAG. Needs Docker.
#
#   deploy/image/build.sh [--base IMAGE] [--release FOLDER] [NAME:TAG]        (default: althing:local)
#
# --base      an image with Java 25 or newer. Without it nothing is pulled: the base is made from this machine's JDK (JAVA_HOME) and libraries.
# --release   an unpacked release, instead of one that is built now
set -euo pipefail

here=$(CDPATH='' cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
base="" release="" image=althing:local
while [ $# -gt 0 ]; do
    case "$1" in
        --base) base=${2:?--base needs an image}; shift ;;
        --release) release=${2:?--release needs a folder}; shift ;;
        -h | --help) sed -n '2,7s/^# \{0,1\}//p' "$0"; exit ;;
        -*) echo "there is no option $1; see --help" >&2; exit 2 ;;
        *) image=$1 ;;
    esac
    shift
done
[[ "${image##*/}" = *:* ]] || image+=:latest

# Copies a file to the same path in the base, with the shared libraries that it needs.
take() {
    local file
    for file in "$1" $(ldd "$1" 2>/dev/null | grep -o '/[^ )]*' || true); do
        [[ "$file" != "$root"/* ]] && [ ! -e "$root$file" ] || continue
        mkdir -p "$root$(dirname "$file")"
        cp -L "$file" "$root$file"
    done
}

make_base() {
    local jdk=${JAVA_HOME:?set JAVA_HOME to a JDK of 25 or newer, or give --base} program library
    root=$(mktemp -d)
    trap 'rm -rf "$root"' EXIT
    chmod 755 "$root"
    mkdir -p "$root"/{usr/bin,tmp,etc}
    ln -s usr/bin "$root/bin"
    chmod 1777 "$root/tmp"
    echo 'root:x:0:0:root:/:/bin/sh' >"$root/etc/passwd"
    "$jdk/bin/jlink" --add-modules java.se,jdk.unsupported,jdk.crypto.ec,jdk.httpserver,jdk.management,jdk.zipfs,jdk.charsets,jdk.net \
        --generate-cds-archive --strip-debug --no-header-files --no-man-pages --output "$root/java"
    for program in bash sh env cat chmod chown cksum dirname head ln locale ls mkdir mv readlink rm sed timeout true; do take "$(type -P "$program")"; done
    if type -P bwrap >/dev/null; then take "$(type -P bwrap)"; fi
    find "$root/java" -name '*.so' -o -name java -type f | while read -r library; do take "$library"; done
    find "$release/lib/native" -name '*.so' -exec ldd {} + | sed -n 's|.*=> \(/[^ ]*\) (.*|\1|p' | sort -u | while read -r library; do take "$library"; done
    # without it the loader finds no library outside its own folders, such as that of a newer GCC under /opt
    [ ! -f /etc/ld.so.cache ] || cp /etc/ld.so.cache "$root/etc"
    for library in /usr/lib/locale/C.[uU]*; do [ ! -d "$library" ] || cp -R --parents "$library" "$root"; done
    base=althing-base:local
    tar --owner=0 --group=0 -C "$root" -c . | docker import --change 'ENV JAVA_HOME=/java PATH=/usr/local/bin:/usr/bin' - "$base" >/dev/null
}

if [ -z "$release" ]; then
    archive=$("$here/../release/build")
    release=${archive%.tar.gz}
fi
[ -n "$base" ] || make_base
for target in cli node agent; do
    tag=$image
    [ $target = cli ] || tag="${image%:*}-$target:${image##*:}"
    docker build --quiet --build-arg "BASE=$base" --target $target --tag "$tag" --file "$release/deploy/image/Dockerfile" "$release" >/dev/null
    echo "$tag"
done
