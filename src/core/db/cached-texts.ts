// Remembers the SQL of frequent statements, so that a server prepares each only once per connection.

const maxStatements = 1000
const reusableStatements = new Set<string>()

/** Marks this SQL text as frequently used, so that a database server prepares it only once per connection. */
export function markStatementReusable(text: string): void {
  if (reusableStatements.size >= maxStatements) reusableStatements.clear()
  reusableStatements.add(text)
}

export const isReusableStatement = (text: string): boolean => reusableStatements.has(text)
