// Finds officials whose name differs by one letter from what was typed, for a search that found nobody.
import {type Ability, cached, type Reader, readInBatches, visible} from '#core'

/** The minimum length of a term for fuzzy matching. Shorter terms are one letter away from too many names. */
const minLength = 4

/** Whether one letter was changed, added or left out, or two neighbouring letters were swapped. */
function differsByOneLetter(typed: string, name: string): boolean {
  if (Math.abs(typed.length - name.length) > 1) return false
  const shorter = Math.min(typed.length, name.length)
  let start = 0
  while (start < shorter && typed[start] === name[start]) start++
  let end = 0
  while (start + end < shorter && typed.at(-1 - end) === name.at(-1 - end)) end++
  const differing = Math.max(typed.length, name.length) - start - end
  const isSwap = typed.length === name.length && typed[start] === name[start + 1] && typed[start + 1] === name[start]
  return differing <= 1 || (differing === 2 && isSwap)
}

const keyOf = (name: string) => name.toLowerCase().replaceAll(' ', '')

/** The present names of all officials. They stay in memory until the register changes. */
const allNames = cached(async (db) =>
  (await db.selectFrom('official').select(['id', 'firstName', 'surname']).execute()).map(
    ({id, firstName, surname}) => ({
      id,
      names: [keyOf(firstName), keyOf(surname), keyOf(firstName + surname)],
    }),
  ),
)

/** The ids of the officials whom the reader may read, and whose names contain or resemble each of the words. */
export async function findSimilarlyNamedOfficials(
  db: Reader,
  ability: Ability,
  words: readonly string[],
): Promise<string[]> {
  if (words.every(({length}) => length < minLength)) return []
  const fits = (word: string, name: string) =>
    name.includes(word) || (word.length >= minLength && differsByOneLetter(word, name))
  const ids = (await allNames(db))
    .filter(({names}) => words.every((word) => names.some((name) => fits(word, name))))
    .map(({id}) => id)
  const readable = db
    .selectFrom('official')
    .select('official.id')
    .where(visible(ability, 'read', 'Official', 'official'))
  return (await readInBatches(ids, (some) => readable.where('official.id', 'in', some))).map(({id}) => id)
}
