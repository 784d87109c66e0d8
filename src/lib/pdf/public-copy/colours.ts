// Decides whether text can be told from its background, whichever the format.

/**
 * The colours of a piece of text. Each is six hexadecimal digits, the name of a theme colour, or `unknownColour`. An
 * absent or empty one is automatic text, no highlight, or white paper.
 */
export type Colours = {text?: string | undefined; highlight?: string | undefined; fill?: string | undefined}

/** Stands for a picture, a gradient or a pattern, which conceals nothing. */
export const unknownColour = '?'
export const black = '000000'
export const white = 'ffffff'
/** The colours within a shape, which lies on whatever is behind it. */
export const shapeColours: Colours = {text: '', highlight: '', fill: unknownColour}

/** Colours look alike if no channel differs by more than this. */
const maxDifference = 16
const isHex = (colour: string) => /^[\da-f]{6}$/i.test(colour)

export function hasNoContrast({text, highlight, fill}: Colours): boolean {
  // Automatic text turns white on a dark fill, but not on a highlight.
  const ink = text || (highlight ? black : unknownColour)
  const background = highlight || fill || white
  if (!isHex(ink) || !isHex(background)) return ink === background && ink !== unknownColour
  const channels = Buffer.from(background, 'hex')
  return Buffer.from(ink, 'hex').every((value, at) => Math.abs(value - (channels[at] ?? 0)) <= maxDifference)
}

/** Whether text has more than spaces, dots and lines, which typists make white or cover to lay out a form. */
export const hasContent = (text: string): boolean => /[^\s\p{P}\p{S}\p{M}\p{Cf}]/u.test(text)

export type ColourStyle = {parent?: string | undefined; colours: Colours}

/** Returns the colours of a style, with those that it inherits. */
export function resolveColours(
  styles: ReadonlyMap<string | undefined, ColourStyle>,
  name?: string,
  depth = 0,
): Colours {
  const style = name === undefined || depth > 20 ? undefined : styles.get(name)
  return style ? {...resolveColours(styles, style.parent, depth + 1), ...style.colours} : {}
}
