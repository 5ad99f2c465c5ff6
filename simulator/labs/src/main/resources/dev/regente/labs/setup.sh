#!/bin/sh
# Gradescope runs this as root, once, when it builds the image. It needs a base image with Ubuntu 22.04 or later.
set -e
export DEBIAN_FRONTEND=noninteractive
apt-get update
apt-get install -y --no-install-recommends openjdk-25-jdk-headless python3 util-linux
