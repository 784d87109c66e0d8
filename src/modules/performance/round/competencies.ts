// The competencies on which behaviour is appraised. A new round starts with the defaults and, once announced, keeps its
// own list.
import table from '#rules/parameters/competencies.json' with {type: 'json'}

/** Competencies for everybody, and further ones for each type of position. */
export type Competencies = {forAll: string[]; byType: Record<string, string[]>}

const expectedLevels: Record<string, Record<string, number>> = table.expected

export const competencyPositionTypes: readonly string[] = Object.keys(table.expected)

/** Returns a copy of the default competencies. Staff without a position type have only those in `forAll`. */
export const getDefaultCompetencies = (): Competencies => ({
  forAll: [...table.forAll],
  byType: structuredClone(table.byType),
})

type Position = {positionType: string | null; positionLevel: string | null}

/** Lists the competencies of a position, each with its expected level, which is null if the table defines none. */
export function listPositionCompetencies({forAll, byType}: Competencies, {positionType, positionLevel}: Position) {
  const level = expectedLevels[positionType ?? '']?.[positionLevel ?? ''] ?? null
  const names = [...new Set([...forAll, ...(byType[positionType ?? ''] ?? [])])]
  return names.map((name) => ({name, expected: level}))
}
