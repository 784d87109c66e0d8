/** Matches the first half of a surrogate pair at the end of a text. */
const halfCharacter = /[\ud800-\udbff]$/

/** Shortens a text to `maxLength` characters, of which the last is an ellipsis. A text that fits is unchanged. */
export const truncateWithEllipsis = (text: string, maxLength: number): string =>
  text.length > maxLength ? `${text.slice(0, maxLength - 1).replace(halfCharacter, '')}…` : text
