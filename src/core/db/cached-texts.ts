// Remembers statements that are used often. A server receives their text only once for each connection.

const mostTexts = 1000
const texts = new Set<string>()

/** Marks a statement as one that will be used again. */
export function keepText(text: string): void {
  if (texts.size >= mostTexts) texts.clear()
  texts.add(text)
}

export const isCached = (text: string): boolean => texts.has(text)
