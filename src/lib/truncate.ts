/** Shortens a text to `maxLength` characters, of which the last is an ellipsis. A text that fits is unchanged. */
export const truncateWithEllipsis = (text: string, maxLength: number): string =>
  text.length > maxLength ? `${text.slice(0, maxLength - 1).toWellFormed()}…` : text
