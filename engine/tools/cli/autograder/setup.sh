#!/bin/sh
# Gradescope calls this once to install dependencies. There are none.
exit 0
