// Gives a pack's pages their numbers and stores them, so that they are the same for every reader and on every server.
import {hash} from 'node:crypto'
import {isDeepStrictEqual} from 'node:util'
import {type Deps, isDiskFullError, transact} from '#core'
import {orNotFound} from '#lib'
import {countPdfSectionPagesInWorker} from '#lib/pdf'
import {meetingById, meetings} from '../meeting/meeting.store.ts'
import {isMeetingFromPaper} from '../meeting/meeting.ts'
import {buildPackSections, type MeetingPack, type PackSection, toUnrestrictedPack} from './pack.paper.ts'
import {listPackRevisions, replacePackRevisions} from './pack.store.ts'
import {
  collectReservedPageLabels,
  getSectionRevisionsForEdition,
  reservePageLabels,
  type SectionRevision,
} from './page-numbers.ts'
import {loadPackContent, type PackRequest} from './read-pack.ts'

export type NumberedPack = MeetingPack & {history: SectionRevision[]}

/**
 * Loads the current meeting pack, numbers its pages and stores the numbers. Retries if another request numbered the
 * pack meanwhile, because that request may have seen newer content.
 */
export async function numberPackPages(
  deps: Deps,
  order: PackRequest,
  progress = (_done: number) => {},
): Promise<NumberedPack> {
  const {id} = order.row
  const stored = await listPackRevisions(deps.db, id)
  let hasWaited = false
  const pack = await loadPackContent(deps, {...order, row: orNotFound(await meetingById(deps.db, id))}, (done) => {
    hasWaited = true
    progress(done)
  })
  // Start again after reading enclosures, because that can take a minute and the agenda may have changed meanwhile.
  if (hasWaited) return numberPackPages(deps, order)
  const history = await nextHistory(stored, toUnrestrictedPack(pack))
  const numbered = {...pack, history, edition: history.at(-1)?.edition || pack.edition}
  if (isMeetingFromPaper(pack.row) || isDeepStrictEqual(history, stored)) return numbered
  const isStored = await transact(deps, order.caller, async (tx) => {
    await meetings.locked(tx, id, null)
    const now = await listPackRevisions(tx.db, id)
    if (!isDeepStrictEqual(now, stored)) return isDeepStrictEqual(now, history)
    await replacePackRevisions(tx.db, id, history)
    return true
  }).catch((error) => {
    // The pack's page opens on a full disk. A download is refused then, so nobody prints numbers that were not stored.
    if (!isDiskFullError(error)) throw error
    return true
  })
  return isStored ? numbered : numberPackPages(deps, order)
}

async function nextHistory(stored: SectionRevision[], pack: MeetingPack): Promise<SectionRevision[]> {
  if (pack.row.noticeSentOn === null) return appendChangedSections([], {...pack, edition: 0})
  if (stored[0]?.edition !== 0) return appendChangedSections(stored, pack)
  if (stored[0].sectionId === 'before-upgrade') {
    const withoutMinutes = pack.items.map((each) => ({
      ...each,
      minutes: null,
      enclosures: each.enclosures.filter(({file}) => file.subjectId === each.item.id),
    }))
    return appendChangedSections(await appendChangedSections([], {...pack, items: withoutMinutes}), pack)
  }
  // The agenda may have changed before edition 1 of the meeting pack got its page numbers. In that case, treat the last
  // draft's page numbers as edition 1, because that draft is all that anyone could have printed.
  return appendChangedSections(pack.edition > 1 ? stored.map((each) => ({...each, edition: 1})) : [], pack)
}

/** Returns the revision history with a new edition added, if any section differs from the previous edition. */
async function appendChangedSections(earlier: SectionRevision[], pack: MeetingPack): Promise<SectionRevision[]> {
  const enclosures = pack.items.flatMap((each) => each.enclosures)
  const successors = new Map(enclosures.flatMap(({id, replaces}) => replaces.map((old) => [old, id] as const)))
  const history = earlier.map((each) => ({...each, sectionId: successors.get(each.sectionId) ?? each.sectionId}))
  const sections = buildPackSections(pack, new Set())
  const pages = await pageCounts(sections)
  const reserved = reservePageLabels(collectReservedPageLabels(history), pages)
  const before = getSectionRevisionsForEdition(history)
  const edition = Math.max(pack.edition, (history.at(-1)?.edition ?? -1) + 1)
  const changed = sections.flatMap(({id, content, rendition, footer, mark}) => {
    const labels = reserved.get(id)?.slice(0, pages.get(id)) ?? []
    const blocks = 'blocks' in content ? content.blocks : []
    const text = blocks.map((block) => ({...block, pageOf: reserved.get(block.pageOf ?? '')?.[0]}))
    // The section's hash includes whether its file is due to be converted to PDF again. The new PDF may look different
    // even with the same number of pages, and must then be detected as a change.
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
const pageCountCache = new Map<string, Promise<number | undefined>>()
const maxCachedPageCounts = 5000

async function pageCounts(sections: readonly PackSection[]): Promise<Map<string, number>> {
  if (pageCountCache.size > maxCachedPageCounts) pageCountCache.clear()
  const texts = sections.flatMap(({id, content}) => ('blocks' in content ? {id, content, key: hashOf(content)} : []))
  const unknown = new Map(texts.filter(({key}) => !pageCountCache.has(key)).map(({key, content}) => [key, content]))
  if (unknown.size > 0) {
    const counting = countPdfSectionPagesInWorker([...unknown.values()])
    counting.catch(() => pageCountCache.clear())
    for (const [at, key] of [...unknown.keys()].entries())
      pageCountCache.set(
        key,
        counting.then((counts) => counts[at]),
      )
  }
  const counts = new Map(
    await Promise.all(texts.map(async ({id, key}) => [id, await pageCountCache.get(key)] as const)),
  )
  return new Map(sections.map(({id, content}) => [id, ('pages' in content ? content.pages : counts.get(id)) || 1]))
}
