import {hash} from 'node:crypto'
import {type Deps, type Reader, type Tx, translator} from '#core'
import {conflict, invalidField, notFound, orNotFound, pluckIds, readJson} from '#lib'
import {filesOfRecord, filesOfRecords, type PublicCopies, storePublicCopies} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {duties, dutyById, dutyItems, listDutyEvidence} from '../duty.store.ts'
import {type DutyItemTable, dutyEvidenceSubject} from '../duty.ts'
import {addDutyEvidence} from '../evidence/evidence.actions.ts'
import {generateLivePage} from '../evidence/live.ts'
import {lockDutyItem, reopenedItemColumns, saveDutyItemAnswer} from '../item/item.actions.ts'
import {disclosureScores, disclosures, findLatestDisclosure, listDisclosureScores} from './disclosure.store.ts'
import {
  type DisclosurePart,
  type DisclosureScoreTable,
  listItemLivePages,
  type MissingDisclosurePart,
} from './disclosure.ts'

/**
 * Generates, from current records, the pages that would be published for a checklist item today. An item has one main
 * page and may have supplementary pages. If the main page is empty, the supplementary pages are omitted too.
 */
export async function generateDisclosureContent(deps: Deps, db: Reader, item: DutyItemTable, year: number) {
  const parts: DisclosurePart[] = []
  const missing: MissingDisclosurePart[] = []
  for (const {page, yearsBack} of listItemLivePages(item)) {
    const fiscalYear = year - yearsBack
    const blocks = await generateLivePage(deps, db, item.unitId, {page, fiscalYear})
    const reason = blocks?.find(({missingBecause}) => missingBecause)?.missingBecause
    if (blocks?.length && !reason) parts.push({name: page, title: translator('th')(`live.${page}`), fiscalYear, blocks})
    else missing.push({page, fiscalYear, reason})
    if (parts.length === 0) break
  }
  return {parts, missing}
}

const hashContent = (content: DisclosurePart[]) => hash('sha256', JSON.stringify(content), 'base64url').slice(0, 12)

/**
 * Builds a hidden field with the hashes of the previewed content, so that only content that the user has seen gets
 * published.
 */
export const previewHashField = (shown: DisclosurePart[][]) => ({name: 'seen', value: shown.map(hashContent).join(' ')})

/**
 * The user's own assessment of an item, submitted when publishing it. `met` lists the requirements that the user ticked
 * as met. If all are ticked, the item is marked as done.
 */
type SelfCheckInput = {version: number | null; met: string[]}

/** The hashes of the previewed content. Only the example province, which has no preview, leaves out `seen`. */
type PreviewHashInput = {seen?: string | null}

async function lockPublishableItem(tx: Tx, id: string, version: number | null): Promise<DutyItemTable> {
  const item = await lockDutyItem(tx, id, 'edit', version)
  if (item.kind !== 'openness') throw notFound()
  if (item.state === 'waived') throw conflict('openness.problem.waived')
  return item
}

type Edition = {
  url: string | null
  pages: string[]
  content: DisclosurePart[]
  evidenceId?: string | null
  publishedOn?: Day | null
}

async function publishEdition(
  tx: Tx,
  item: DutyItemTable,
  {url, pages, content, evidenceId = null, publishedOn = null}: Edition,
  met: string[],
): Promise<void> {
  const latest = await findLatestDisclosure(tx.db, item.id)
  if (latest?.state === 'standing') await disclosures.update(tx, latest, {state: 'replaced'})
  const row = {
    itemId: item.id,
    dutyId: item.dutyId,
    edition: (latest?.edition ?? 0) + 1,
    publishedOn: publishedOn ?? tx.today,
    url,
    evidenceId,
  }
  const snapshot = {title: item.title, pages: JSON.stringify(pages), content: JSON.stringify(content)}
  await disclosures.add(tx, {...row, ...snapshot, state: 'standing'}, 'published')
  const done = readJson(item.demands).every((demand) => met.includes(demand))
  await saveDutyItemAnswer(tx, item.id, null, {answer: item.answer, met, done, doneOn: item.doneOn ?? publishedOn})
}

/**
 * Publishes a disclosure item as a snapshot of the pages that Mukda generates for it from current data. Also attaches
 * those pages to the item as evidence.
 * @throws Refusal
 */
export async function publishGeneratedDisclosurePages(
  tx: Tx,
  deps: Deps,
  id: string,
  {version, met, seen}: SelfCheckInput & PreviewHashInput,
) {
  const item = await lockPublishableItem(tx, id, version)
  const {parts: content} = await generateDisclosureContent(
    deps,
    tx.db,
    item,
    (await dutyById(tx.db, item.dutyId)).fiscalYear,
  )
  if (content.length === 0) throw conflict('openness.problem.empty')
  if (seen !== undefined && !seen?.split(' ').includes(hashContent(content))) throw conflict('openness.problem.unseen')
  for (const {name: page, fiscalYear} of content) await addDutyEvidence(tx, deps, id, {form: 'page', page, fiscalYear})
  await publishEdition(tx, item, {url: null, pages: content.map(({name}) => name), content}, met)
}

/** Publishes several unpublished items, all or none. `checked` confirms that each item meets all its requirements. */
export async function publishDisclosureItems(
  tx: Tx,
  deps: Deps,
  ids: readonly string[],
  {checked, ...seen}: PreviewHashInput & {checked: boolean},
) {
  for (const id of ids) {
    const item = await lockPublishableItem(tx, id, null)
    if ((await findLatestDisclosure(tx.db, id))?.state === 'standing') throw conflict('openness.problem.isPublic')
    await publishGeneratedDisclosurePages(tx, deps, id, {
      version: null,
      ...seen,
      met: readJson(checked ? item.demands : item.met),
    })
  }
}

/** Whether the item already has this link as evidence, with a screenshot. */
export async function hasLinkScreenshot(db: Reader, itemId: string, url: string): Promise<boolean> {
  const same = (await listDutyEvidence(db, 'itemId', itemId)).filter(
    (row) => row.url === url && row.withdrawnOn === null,
  )
  const ids = pluckIds(same)
  return ids.length > 0 && (await filesOfRecords(db, dutyEvidenceSubject, ids)).length > 0
}

type LinkInput = SelfCheckInput & {url: string; uploads: readonly Upload[]; publishedOn?: Day | null}

/**
 * Publishes a link for an item. Mukda never fetches the link. Its screenshot is stored as internal evidence and is not
 * published.
 * @throws Refusal
 */
export async function publishItemLink(
  tx: Tx,
  deps: Deps,
  id: string,
  {version, met, url, uploads, publishedOn = null}: LinkInput,
) {
  const item = await lockPublishableItem(tx, id, version)
  if (uploads.length > 0) await addDutyEvidence(tx, deps, id, {form: 'link', title: item.title, url, uploads})
  else if (!(await hasLinkScreenshot(tx.db, id, url))) throw invalidField('files', 'openness.problem.noPicture')
  await publishEdition(
    tx,
    item,
    {url, pages: listItemLivePages(item).map(({page}) => page), content: [], publishedOn},
    met,
  )
}

/** Lists an item's file evidence, which can be published. Screenshots of links are excluded. */
export const listPublishableEvidence = async (db: Reader, itemId: string) =>
  (await listDutyEvidence(db, 'itemId', itemId)).filter(({form, withdrawnOn}) => form === 'file' && !withdrawnOn)

type FilesInput = SelfCheckInput & {evidenceId: string | null; uploads: readonly Upload[]; copies: PublicCopies}

/**
 * Publishes the `copies` of an item's existing file evidence, or of new uploads, which are added as evidence.
 * @throws Refusal
 */
export async function publishItemFiles(
  tx: Tx,
  deps: Deps,
  id: string,
  {version, met, uploads, copies, ...chosen}: FilesInput,
) {
  const item = await lockPublishableItem(tx, id, version)
  const evidenceId =
    chosen.evidenceId ?? (await addDutyEvidence(tx, deps, id, {form: 'file', title: item.title, uploads}))
  if (!(await listPublishableEvidence(tx.db, id)).some((row) => row.id === evidenceId))
    throw invalidField('evidenceId', 'form.choiceUnknown')
  await storePublicCopies(tx, deps, await filesOfRecord(tx.db, dutyEvidenceSubject, evidenceId), copies)
  await publishEdition(
    tx,
    item,
    {url: null, pages: listItemLivePages(item).map(({page}) => page), content: [], evidenceId},
    met,
  )
}

/**
 * Withdraws a published edition. This works in a closed year too, because removing content from the public cannot wait
 * for a reopening.
 * @throws Refusal
 */
export async function withdrawDisclosure(tx: Tx, itemId: string, id: string, reason: string): Promise<void> {
  const seen = orNotFound(await dutyItems.one(tx.db, tx.ability, itemId))
  const duty = await duties.locked(tx, seen.dutyId, null)
  const item = await dutyItems.lockForUpdate(tx, itemId, 'edit', null)
  const row = await disclosures.locked(tx, id, null, {itemId})
  if (row.state !== 'standing') throw conflict('openness.problem.notStanding')
  await disclosures.change(tx, row, {state: 'withdrawn', withdrawnOn: tx.today, reason}, 'unpublished')
  if (!duty.closedOn && item.state === 'done') await dutyItems.change(tx, item, reopenedItemColumns, 'reopened')
  // Increase the item's version, so that a form opened earlier cannot accidentally publish it again.
  else await dutyItems.update(tx, item, {})
}

/**
 * Corrects the publication date of a disclosure that links to an external website. Other disclosures are published by
 * Mukda itself, so their dates need no correction.
 * @throws Refusal
 */
export async function correctPublicationDate(
  tx: Tx,
  itemId: string,
  id: string,
  {publishedOn, reason, version}: {publishedOn: Day; reason: string; version: number},
): Promise<void> {
  await lockDutyItem(tx, itemId, 'edit')
  const row = await disclosures.locked(tx, id, version, {itemId})
  assertDisclosureIsExternalUrl(row)
  await disclosures.change(tx, row, {publishedOn}, 'changed', {reason})
}

export function assertDisclosureIsExternalUrl({url}: {url: string | null}): void {
  if (url === null) throw conflict('openness.problem.notLink')
}

type Score = Pick<DisclosureScoreTable, 'score' | 'remark' | 'explanation' | 'finalScore'>

/**
 * Saves the assessor's score for a disclosure item. To remove the score instead, pass `{reason}` as `input`. `version`
 * is the version of the score that the form showed, or 0 if there was none.
 * @throws Refusal
 */
export async function recordDisclosureScore(
  tx: Tx,
  itemId: string,
  version: number,
  input: Score | {reason: string},
): Promise<void> {
  const {dutyId, kind} = await lockDutyItem(tx, itemId, 'edit')
  if (kind !== 'openness') throw notFound()
  const [existing] = await listDisclosureScores(tx.db, 'itemId', itemId)
  if ((existing?.version ?? 0) !== version) throw conflict('refusal.changed', {theirs: existing})
  if ('score' in input) await disclosureScores.put(tx, existing, {...input, itemId, dutyId}, 'scored')
  else if (existing) await disclosureScores.remove(tx, existing, 'score-removed', input)
}
