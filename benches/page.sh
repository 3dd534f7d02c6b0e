#!/usr/bin/env bash
# Measures `replank page` on plan directories of growing fleets, and prints the rows of the table in docs/performance.md. Needs GNU time.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export CARGO_TARGET_DIR=${CARGO_TARGET_DIR:-$PWD/target}
cargo build --release --locked --quiet
cargo build --release --locked --quiet --manifest-path benches/Cargo.toml --example replank-benches
programs=$CARGO_TARGET_DIR/release

for machines in 100 1000 10000; do
  "$programs/examples/replank-benches" spec k3s-external-etcd "$machines" | "$programs/replank" compile - -o "$work/$machines" > /dev/null
  env time -f '%e %M' -o "$work/measured" "$programs/replank" page "$work/$machines" -o "$work/page.html" > /dev/null
  read -r seconds memory < "$work/measured"
  echo "| $machines | $seconds s | $((memory / 1024)) MB | $(($(wc -c < "$work/page.html") / 1000)) kB | $(($(wc -c < "$work/$machines/timetable.svg") / 1000)) kB |"
done
