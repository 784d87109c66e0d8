// Gives a pack's pages their numbers and stores them, so that they are the same for every reader and on every server.
import {hash} from 'node:crypto'
import {isDeepStrictEqual} from 'node:util'
import {type Deps, transact} from '#core'
import {orNotFound} from '#lib'
import {countPages} from '#lib/pdf'
import {meetingById, meetings} from '../meeting/meeting.store.ts'
import {isFromPaper} from '../meeting/meeting.ts'
import {type Pack, type PackSection, sectionsOf, wholeOf} from './pack.paper.ts'
import {revisionsOf, setRevisions} from './pack.store.ts'
import {type Revision, reservedIn, reserveLabels, sectionsAt} from './page-numbers.ts'
import {type PackOrder, readPack} from './read-pack.ts'

export type NumberedPack = Pack & {history: Revision[]}

/**
 * Loads the current meeting pack, numbers its pages and stores the numbers. Retries if another request numbered the
 * pack meanwhile, because that request may have seen newer content.
 */
export async function numberPack(
  deps: Deps,
  order: PackOrder,
  progress = (_done: number) => {},
): Promise<NumberedPack> {
  const {id} = order.row
  const stored = await revisionsOf(deps.db, id)
  let hasWaited = false
  const pack = await readPack(deps, {...order, row: orNotFound(await meetingById(deps.db, id))}, (done) => {
    hasWaited = true
    progress(done)
  })
  // Start again after reading enclosures, because that can take a minute and the agenda may have changed meanwhile.
  if (hasWaited) return numberPack(deps, order)
  const history = await nextHistory(stored, wholeOf(pack))
  const numbered = {...pack, history, edition: history.at(-1)?.edition || pack.edition}
  if (isFromPaper(pack.row) || isDeepStrictEqual(history, stored)) return numbered
  const isStored = await transact(deps, order.caller, async (tx) => {
    await meetings.locked(tx, id, null)
    const now = await revisionsOf(tx.db, id)
    if (!isDeepStrictEqual(now, stored)) return isDeepStrictEqual(now, history)
    await setRevisions(tx.db, id, history)
    return true
  })
  return isStored ? numbered : numberPack(deps, order)
}

async function nextHistory(stored: Revision[], pack: Pack): Promise<Revision[]> {
  if (pack.row.noticeSentOn === null) return revised([], {...pack, edition: 0})
  if (stored[0]?.edition !== 0) return revised(stored, pack)
  if (stored[0].sectionId === 'before-upgrade') {
    const withoutMinutes = pack.items.map((each) => ({
      ...each,
      minutes: null,
      enclosures: each.enclosures.filter(({file}) => file.subjectId === each.item.id),
    }))
    return revised(await revised([], {...pack, items: withoutMinutes}), pack)
  }
  // If the agenda changed before its first edition was numbered, the last draft counts as that edition, because nothing
  // else can have been printed.
  return revised(pack.edition > 1 ? stored.map((each) => ({...each, edition: 1})) : [], pack)
}

/** Returns the revision history with a new edition added, if any section differs from the previous edition. */
async function revised(earlier: Revision[], pack: Pack): Promise<Revision[]> {
  const enclosures = pack.items.flatMap((each) => each.enclosures)
  const successors = new Map(enclosures.flatMap(({id, replaces}) => replaces.map((old) => [old, id] as const)))
  const history = earlier.map((each) => ({...each, sectionId: successors.get(each.sectionId) ?? each.sectionId}))
  const sections = sectionsOf(pack, new Set())
  const pages = await pageCounts(sections)
  const reserved = reserveLabels(reservedIn(history), pages)
  const before = sectionsAt(history)
  const edition = Math.max(pack.edition, (history.at(-1)?.edition ?? -1) + 1)
  const changed = sections.flatMap(({id, content, rendition, footer, mark}) => {
    const labels = reserved.get(id)?.slice(0, pages.get(id)) ?? []
    const blocks = 'blocks' in content ? content.blocks : []
    const text = blocks.map((block) => ({...block, pageOf: reserved.get(block.pageOf ?? '')?.[0]}))
    // A pending reconversion is part of the fingerprint, because the reconverted file may look different with the same
    // page count.
    const isOldConversion = rendition?.outcome === 'converted' && Boolean(rendition.retryAt)
    const fingerprint = hashOf([id, labels, text, isOldConversion, footer, mark])
    return before.get(id)?.fingerprint === fingerprint ? [] : {sectionId: id, labels, fingerprint, edition}
  })
  const removed = [...before.values()]
    .filter(({sectionId, labels}) => labels.length > 0 && !pages.has(sectionId))
    .map(({sectionId}) => ({sectionId, labels: [], fingerprint: hashOf(null), edition}))
  return [...history, ...changed, ...removed]
}

const hashOf = (value: unknown): string => hash('sha256', JSON.stringify(value))

/**
 * An in-memory cache of page counts, keyed by content hash. The counts are not stored, because another version of Mukda
 * may lay out a text differently.
 */
const counted = new Map<string, Promise<number | undefined>>()
const maxCounted = 5000

async function pageCounts(sections: readonly PackSection[]): Promise<Map<string, number>> {
  if (counted.size > maxCounted) counted.clear()
  const texts = sections.flatMap(({id, content}) => ('blocks' in content ? {id, content, key: hashOf(content)} : []))
  const unknown = new Map(texts.filter(({key}) => !counted.has(key)).map(({key, content}) => [key, content]))
  if (unknown.size > 0) {
    const counting = countPages([...unknown.values()])
    counting.catch(() => counted.clear())
    for (const [at, key] of [...unknown.keys()].entries())
      counted.set(
        key,
        counting.then((counts) => counts[at]),
      )
  }
  const counts = new Map(await Promise.all(texts.map(async ({id, key}) => [id, await counted.get(key)] as const)))
  return new Map(sections.map(({id, content}) => [id, ('pages' in content ? content.pages : counts.get(id)) || 1]))
}
