// Remembers the SQL of frequent statements, so that a server prepares each only once per connection.

const maxStatements = 1000
const reusableStatements = new Set<string>()

/** Marks a statement as one that will be used again. */
export function markStatementReusable(text: string): void {
  if (reusableStatements.size >= maxStatements) reusableStatements.clear()
  reusableStatements.add(text)
}

export const isReusableStatement = (text: string): boolean => reusableStatements.has(text)
