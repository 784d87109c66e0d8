// Remembers the SQL of frequent statements, so that a server prepares each only once per connection.

const mostTexts = 1000
const texts = new Set<string>()

/** Marks a statement as one that will be used again. */
export function markReusable(text: string): void {
  if (texts.size >= mostTexts) texts.clear()
  texts.add(text)
}

export const isCached = (text: string): boolean => texts.has(text)
