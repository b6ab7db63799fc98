// The size of each program in bytes, which assemble.mjs defines.
/* global BUILD */

export const { programBytes } = BUILD;
