#!/bin/sh
# Gradescope calls this once. It installs what the three skeletons of the course kit need.
apt-get update && apt-get install -y python3 golang-go g++ nlohmann-json3-dev
