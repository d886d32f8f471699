#!/usr/bin/env bash
# Installs the browsers that `test:ci` and `test:exhaustive` use if they find them, on Debian and Ubuntu: the full Chromium beside its headless shell, WebKit, and the
# oldest supported Firefox if there is micromamba.
set -eu
cd "$(dirname "$0")/../../.."

has() { command -v "$1" > /dev/null; }

packages=()
has WebKitWebDriver && has xvfb-run || packages+=(webkit2gtk-driver xvfb xauth)
# The printed commands are also tested in zsh, which handles Ctrl-C differently.
has zsh || packages+=(zsh)
# Ubuntu has no such packages; GitHub's runners come with Chrome.
has google-chrome || has chromium || packages+=(chromium chromium-headless-shell)
if [ ${#packages[@]} -gt 0 ]; then
  sudo=$([ "$(id -u)" = 0 ] || echo sudo)
  $sudo apt-get update -qq
  $sudo env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${packages[@]}" > /dev/null
fi

firefox=node_modules/.cache/firefox
if [ ! -d "$firefox" ] && has micromamba; then
  micromamba create --yes --quiet --prefix "$PWD/$firefox" --channel conda-forge firefox=125 geckodriver=0.35
fi
