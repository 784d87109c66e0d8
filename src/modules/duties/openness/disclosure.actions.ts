import {hash} from 'node:crypto'
import {type Deps, type Reader, type Tx, translator} from '#core'
import {conflict, idsOf, invalidField, notFound, orNotFound, readJson} from '#lib'
import {filesOfRecords} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {duties, dutyById, evidenceOf, items} from '../duty.store.ts'
import {evidenceSubject, type ItemTable} from '../duty.ts'
import {addEvidence} from '../evidence/evidence.actions.ts'
import {drawLive} from '../evidence/live.ts'
import {answerItem, lockItem, reopened} from '../item/item.actions.ts'
import {disclosures, latestOf, scores, scoresOf} from './disclosure.store.ts'
import {type MissingPart, type Part, pagesOf, type ScoreTable} from './disclosure.ts'

/**
 * Generates the content that would be published for an item today. If its main live page is empty, the companion pages
 * are omitted too.
 */
export async function produce(deps: Deps, db: Reader, item: ItemTable, year: number) {
  const parts: Part[] = []
  const missing: MissingPart[] = []
  for (const {page, yearsBack} of pagesOf(item)) {
    const fiscalYear = year - yearsBack
    const blocks = await drawLive(deps, db, item.unitId, {page, fiscalYear})
    const reason = blocks?.find(({missingBecause}) => missingBecause)?.missingBecause
    if (blocks?.length && !reason) parts.push({name: page, title: translator('th')(`live.${page}`), fiscalYear, blocks})
    else missing.push({page, fiscalYear, reason})
    if (parts.length === 0) break
  }
  return {parts, missing}
}

const markOf = (content: Part[]) => hash('sha256', JSON.stringify(content), 'base64url').slice(0, 12)

/**
 * Builds a hidden field with the hashes of the previewed content, so that only content that the user has seen gets
 * published.
 */
export const seenField = (shown: Part[][]) => ({name: 'seen', value: shown.map(markOf).join(' ')})

/**
 * The self-check submitted when publishing. `met` lists the requirements found met, and the item is done if all of them
 * are.
 */
type Checked = {version: number | null; met: string[]}

/** The hashes of the previewed content. API clients have no preview and omit `seen`. */
type Seen = {seen?: string | null}

async function lockOwnItem(tx: Tx, id: string, version: number | null): Promise<ItemTable> {
  const item = await lockItem(tx, id, 'edit', version)
  if (item.kind !== 'openness') throw notFound()
  if (item.state === 'waived') throw conflict('openness.problem.waived')
  return item
}

type Edition = {
  url: string | null
  pages: string[]
  content: Part[]
  evidenceId?: string | null
  publishedOn?: Day | null
}

async function putOut(
  tx: Tx,
  item: ItemTable,
  {url, pages, content, evidenceId = null, publishedOn = null}: Edition,
  met: string[],
): Promise<void> {
  const latest = await latestOf(tx.db, item.id)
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
  await answerItem(tx, item.id, null, {answer: item.answer, met, done, doneOn: item.doneOn ?? publishedOn})
}

/**
 * Publishes a snapshot of an item's live pages, and adds those pages as its evidence.
 * @throws Refusal
 */
export async function publishPages(tx: Tx, deps: Deps, id: string, {version, met, seen}: Checked & Seen) {
  const item = await lockOwnItem(tx, id, version)
  const {parts: content} = await produce(deps, tx.db, item, (await dutyById(tx.db, item.dutyId)).fiscalYear)
  if (content.length === 0) throw conflict('openness.problem.empty')
  if (seen && !seen.split(' ').includes(markOf(content))) throw conflict('openness.problem.unseen')
  for (const {name: page, fiscalYear} of content) await addEvidence(tx, deps, id, {form: 'page', page, fiscalYear})
  await putOut(tx, item, {url: null, pages: content.map(({name}) => name), content}, met)
}

/** Publishes several unpublished items, all or none. `checked` confirms that each item meets all its requirements. */
export async function publishAll(
  tx: Tx,
  deps: Deps,
  ids: readonly string[],
  {checked, ...seen}: Seen & {checked: boolean},
) {
  for (const id of ids) {
    const item = await lockOwnItem(tx, id, null)
    if ((await latestOf(tx.db, id))?.state === 'standing') throw conflict('openness.problem.isPublic')
    await publishPages(tx, deps, id, {version: null, ...seen, met: readJson(checked ? item.demands : item.met)})
  }
}

/** Whether the item already has this link as evidence, with a screenshot. */
export async function isPictured(db: Reader, itemId: string, url: string): Promise<boolean> {
  const same = (await evidenceOf(db, 'itemId', itemId)).filter((row) => row.url === url && row.withdrawnOn === null)
  const ids = idsOf(same)
  return ids.length > 0 && (await filesOfRecords(db, evidenceSubject, ids)).length > 0
}

type Linked = Checked & {url: string; uploads: readonly Upload[]; publishedOn?: Day | null}

/**
 * Publishes a link for an item. Mukda never fetches the link. Its screenshot is stored as internal evidence and is not
 * published.
 * @throws Refusal
 */
export async function publishLink(
  tx: Tx,
  deps: Deps,
  id: string,
  {version, met, url, uploads, publishedOn = null}: Linked,
) {
  const item = await lockOwnItem(tx, id, version)
  if (uploads.length > 0) await addEvidence(tx, deps, id, {form: 'link', title: item.title, url, uploads})
  else if (!(await isPictured(tx.db, id, url))) throw invalidField('files', 'openness.problem.noPicture')
  await putOut(tx, item, {url, pages: pagesOf(item).map(({page}) => page), content: [], publishedOn}, met)
}

/** Lists an item's file evidence, which can be published. Screenshots of links are excluded. */
export const fileEvidenceOf = async (db: Reader, itemId: string) =>
  (await evidenceOf(db, 'itemId', itemId)).filter(({form, withdrawnOn}) => form === 'file' && !withdrawnOn)

type Filed = Checked & {evidenceId: string | null; uploads: readonly Upload[]}

/**
 * Publishes an item's existing file evidence, or new uploads, which are added as evidence.
 * @throws Refusal
 */
export async function publishFiles(tx: Tx, deps: Deps, id: string, {version, met, uploads, ...chosen}: Filed) {
  const item = await lockOwnItem(tx, id, version)
  const evidenceId = chosen.evidenceId ?? (await addEvidence(tx, deps, id, {form: 'file', title: item.title, uploads}))
  if (!(await fileEvidenceOf(tx.db, id)).some((row) => row.id === evidenceId))
    throw invalidField('evidenceId', 'form.choiceUnknown')
  await putOut(tx, item, {url: null, pages: pagesOf(item).map(({page}) => page), content: [], evidenceId}, met)
}

/**
 * Withdraws a published edition. This works in a closed year too, because removing content from the public cannot wait
 * for a reopening.
 * @throws Refusal
 */
export async function withdrawEdition(tx: Tx, itemId: string, id: string, reason: string): Promise<void> {
  const seen = orNotFound(await items.one(tx.db, tx.ability, itemId))
  const duty = await duties.locked(tx, seen.dutyId, null)
  const item = await items.lockForUpdate(tx, itemId, 'edit', null)
  const row = await disclosures.locked(tx, id, null, {itemId})
  if (row.state !== 'standing') throw conflict('openness.problem.notStanding')
  await disclosures.change(tx, row, {state: 'withdrawn', withdrawnOn: tx.today, reason}, 'unpublished')
  if (!duty.closedOn && item.state === 'done') await items.change(tx, item, reopened, 'reopened')
  // Increase the item's version, so that a form opened earlier cannot accidentally publish it again.
  else await items.update(tx, item, {})
}

/** Corrects when a link was published. Mukda itself publishes pages and files, so their dates are certain. @throws Refusal */
export async function correctPublicationDate(
  tx: Tx,
  itemId: string,
  id: string,
  {publishedOn, reason, version}: {publishedOn: Day; reason: string; version: number},
): Promise<void> {
  await lockItem(tx, itemId, 'edit')
  const row = await disclosures.locked(tx, id, version, {itemId})
  requireLink(row)
  await disclosures.change(tx, row, {publishedOn}, 'changed', {reason})
}

export function requireLink({url}: {url: string | null}): void {
  if (url === null) throw conflict('openness.problem.notLink')
}

type Score = Pick<ScoreTable, 'score' | 'remark' | 'explanation' | 'finalScore'>

/**
 * Records the assessor's score for an item, or removes it if `input` is a reason. `version` is 0 if the form showed no
 * score.
 * @throws Refusal
 */
export async function recordScore(
  tx: Tx,
  itemId: string,
  version: number,
  input: Score | {reason: string},
): Promise<void> {
  const {dutyId, kind} = await lockItem(tx, itemId, 'edit')
  if (kind !== 'openness') throw notFound()
  const [there] = await scoresOf(tx.db, 'itemId', itemId)
  if ((there?.version ?? 0) !== version) throw conflict('refusal.changed', {theirs: there})
  if ('score' in input) await scores.put(tx, there, {...input, itemId, dutyId}, 'scored')
  else if (there) await scores.remove(tx, there, 'score-removed', input)
}
