// Searches for earlier matters from the same petitioner, and for similar matters.
import {type Ability, type Caller, type Deps, type Reader, recordSeen} from '#core'
import {likeThese, searchText} from '#thai'
import {matters} from '../matter/matter.store.ts'
import {type Identity, indexesOf} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {type Listed, latestIn, ofPerson} from './list.store.ts'

/**
 * Finds matters by the petitioner's name or phone number. A match reveals who brought the matter, so each match is
 * recorded in the audit trail.
 */
export async function foundByPerson(
  deps: Deps,
  caller: Caller,
  person: Pick<Identity, 'name' | 'phone'>,
  most: number,
): Promise<Listed[]> {
  const indexes = indexesOf(deps.keys, person)
  const found = indexes.nameIndex || indexes.phoneIndex ? await ofPerson(deps.db, caller.ability, indexes, most) : []
  if (found.length > 0)
    await recordSeen(deps, caller, async (tx) => {
      for (const matter of found) matters.tell(tx, matter, 'found-by-person')
    })
  return found
}

type Text = Pick<MatterTable, 'title' | 'what' | 'topic' | 'district' | 'subdistrict'>

/** The minimum length of a search text. Shorter strings match too many matters. */
const fewest = 6

/**
 * Finds similar matters: first those whose text resembles or contains the given text, then those with the same topic
 * and subdistrict.
 */
export async function similarTo(db: Reader, ability: Ability, text: Text, most: number): Promise<Listed[]> {
  const parts = [text.title, text.what].map((each) => searchText(each)).filter(({length}) => length >= fewest)
  const isPlaced = Boolean(text.topic && text.subdistrict)
  if (parts.length === 0 && !isPlaced) return []
  const latest = await latestIn(db, ability, text.district)
  const likeTitle = likeThese(text.title)
  const likeWhat = likeThese(text.what)
  const byText = latest.filter(({title, what}) => {
    const whole = `${title}${what}`.replace(/\s+/g, '').toLowerCase()
    return parts.some((part) => whole.includes(part)) || (text.title !== '' && likeTitle(title)) || likeWhat(what)
  })
  const near = latest.filter(({topic, subdistrict}) => topic === text.topic && subdistrict === text.subdistrict)
  return [...new Set([...byText, ...(isPlaced ? near : [])])].slice(0, most)
}
