// The figure's style sheet. bundleOf() in scripts/figure_files.mjs defines it.
/* global BUILD */

export const { styles } = BUILD;
