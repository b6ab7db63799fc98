// Facts about this build, and the figure's style sheet. bundleOf() in figure_files.mjs defines them.
/* global BUILD */

export const { hasRest, hasPlainFonts, styles } = BUILD;
