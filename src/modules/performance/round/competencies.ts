// The competencies by which behaviour is judged. A new round starts with the usual ones; after its announcement it
// keeps its own.
import table from '#rules/parameters/competencies.json' with {type: 'json'}

/** Competencies for everybody, and further ones for each type of position. */
export type Competencies = {forAll: string[]; byType: Record<string, string[]>}

const expected: Record<string, Record<string, number>> = table.expected

export const positionTypes: readonly string[] = Object.keys(table.expected)

/** Staff without a type of position have only those for everybody. */
export const usualCompetencies = (): Competencies => ({
  forAll: [...table.forAll],
  byType: structuredClone(table.byType),
})

type Position = {positionType: string | null; positionLevel: string | null}

/** The competencies of a position, each with the expected level; null if the table gives none. */
export function competenciesOf({forAll, byType}: Competencies, {positionType, positionLevel}: Position) {
  const level = expected[positionType ?? '']?.[positionLevel ?? ''] ?? null
  const names = [...new Set([...forAll, ...(byType[positionType ?? ''] ?? [])])]
  return names.map((name) => ({name, expected: level}))
}
