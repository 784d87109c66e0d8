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

/** The pack as it is now. It is read again if it was numbered elsewhere meanwhile, perhaps in a later state. */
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
  // reading enclosures can take a minute, in which the agenda may change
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
  // if the agenda changed before its first edition was numbered, the last draft is all that can have been printed
  return revised(pack.edition > 1 ? stored.map((each) => ({...each, edition: 1})) : [], pack)
}

/** Adds an edition if any section differs from the last one. */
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
    // converted again, it may look different on as many pages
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

/** By the hash of a content. Stored counts would not do: another version of the program may set a text differently. */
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
