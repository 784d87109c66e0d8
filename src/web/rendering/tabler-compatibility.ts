// Rewrites the parts of Tabler's minified stylesheet that Safari 15.4 or Chrome 109 does not understand. All browsers get
// the result, so that the oldest ones show what the tests see in the newest.

/** A link's colour, mixed with an opacity that our pages never set. */
const linkColour = /color-mix\(in oklab,(var\([\w-]+\)) calc\(var\(--tblr-link-opacity,1\) \* 100%\),transparent\)/g

/** The colour of a select's arrow, inside an SVG image. */
const arrowColour = /stroke='oklch%28[^']*'/g

/** A declaration with a newer colour function. `colours.css` sets those of the variables that our pages need. */
const newerColourDeclaration = /(?<=[{;])[\w-]+:[^;{}]*(?:color-mix|light-dark|oklch)\([^;{}]*(?:;|(?=\}))/g

/** Checkboxes and radio buttons draw their mark with a mask, for which Chrome before 120 needs a prefix. */
const maskDeclaration = /(?<=[{;])mask-[\w-]+:[^;{}]*/g

const emptyRule = /(?<=[{}])[^{}]+\{\}/g

export const adaptTablerToOlderBrowsers = (css: string): string =>
  css
    .replace(linkColour, '$1')
    .replace(arrowColour, "stroke='%238b9a9b'")
    .replace(newerColourDeclaration, '')
    .replace(emptyRule, '')
    .replace(maskDeclaration, '-webkit-$&;$&')
    .replaceAll('float:inline-start', 'float:left')
