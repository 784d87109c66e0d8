// Searches for earlier matters from the same petitioner, and for similar matters.
import {type Ability, type Caller, type Deps, type Reader, recordReadAccess} from '#core'
import {buildNormalisedSearchText, createSimilarTextMatcher} from '#thai'
import {matters} from '../matter/matter.store.ts'
import {buildPetitionerIndexes, type PetitionerIdentity} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {
  type ListedMatter,
  listMattersByBlindIndex,
  listRecentDistrictMatters,
  type MatterListRow,
} from './list.store.ts'

/**
 * Finds matters by the petitioner's name or phone number. A match reveals who brought the matter, so each match is
 * recorded in the audit trail.
 */
export async function searchMattersByPetitioner(
  deps: Deps,
  caller: Caller,
  person: Pick<PetitionerIdentity, 'name' | 'phone'>,
  limit: number,
): Promise<ListedMatter[]> {
  const indexes = buildPetitionerIndexes(deps.keys, person)
  const found =
    indexes.nameIndex || indexes.phoneIndex
      ? await listMattersByBlindIndex(deps.db, caller.ability, indexes, limit)
      : []
  if (found.length > 0)
    await recordReadAccess(deps, caller, async (tx) => {
      for (const matter of found) matters.tell(tx, matter, 'found-by-person')
    })
  return found
}

type MatterText = Pick<MatterTable, 'title' | 'what' | 'topic' | 'district' | 'subdistrict'>

/** The minimum length of a search text. Shorter strings match too many matters. */
const minSearchLength = 6

/**
 * Finds similar matters: first those whose text resembles or contains the given text, then those with the same topic
 * and subdistrict.
 */
export async function findSimilarMatters(
  db: Reader,
  ability: Ability,
  text: MatterText,
  limit: number,
): Promise<MatterListRow[]> {
  const parts = [text.title, text.what]
    .map((each) => buildNormalisedSearchText(each))
    .filter(({length}) => length >= minSearchLength)
  const isPlaced = Boolean(text.topic && text.subdistrict)
  if (parts.length === 0 && !isPlaced) return []
  const latest = await listRecentDistrictMatters(db, ability, text.district)
  const likeTitle = createSimilarTextMatcher(text.title)
  const likeWhat = createSimilarTextMatcher(text.what)
  const byText = latest.filter(({title, what}) => {
    const whole = `${title}${what}`.replace(/\s+/g, '').toLowerCase()
    return parts.some((part) => whole.includes(part)) || (text.title !== '' && likeTitle(title)) || likeWhat(what)
  })
  const near = latest.filter(({topic, subdistrict}) => topic === text.topic && subdistrict === text.subdistrict)
  return [...new Set([...byText, ...(isPlaced ? near : [])])].slice(0, limit)
}
