import {type Deps, type Reasoned, type Tx, translator} from '#core'
import {conflict, invalidField} from '#lib'
import {attachAll} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {evidence, evidenceOf, items} from '../duty.store.ts'
import {evidenceSubject, type ItemTable} from '../duty.ts'
import {lockItem, reopened} from '../item/item.actions.ts'
import {disclosures, latestOf} from '../openness/disclosure.store.ts'
import {drawLive} from './live.ts'

const mostEvidence = 100

/**
 * The input for adding evidence to a duty item. A link may come with files, such as a screenshot of the linked page.
 */
export type NewEvidence =
  | {form: 'file'; title: string; onDay?: Day; uploads: readonly Upload[]}
  | {form: 'link'; title: string; onDay?: Day; url: string; uploads?: readonly Upload[]}
  | {form: 'page'; page: string; fiscalYear: number}

/**
 * Adds a file, link or live page as evidence for a duty item.
 * @returns the evidence's ID, or the existing ID if the item already has that live page
 * @throws Refusal
 */
export async function addEvidence(tx: Tx, deps: Deps, itemId: string, input: NewEvidence): Promise<string> {
  const item = await lockItem(tx, itemId, 'answer')
  const there = (await evidenceOf(tx.db, 'itemId', itemId)).filter(({withdrawnOn}) => withdrawnOn === null)
  if (there.length >= mostEvidence) throw conflict('dutyItem.tooMuchEvidence')
  if (input.form === 'page') {
    const same = there.find(({page, fiscalYear}) => page === input.page && fiscalYear === input.fiscalYear)
    return same?.id ?? addPage(tx, deps, item, input)
  }
  const {uploads = [], onDay = tx.today, ...row} = input
  const id = await evidence.add(tx, {...row, onDay, itemId, dutyId: item.dutyId}, 'evidenced')
  await attachAll(tx, uploads, {subject: evidenceSubject, subjectId: id, unitId: item.unitId})
  return id
}

async function addPage(tx: Tx, deps: Deps, item: ItemTable, input: NewEvidence & {form: 'page'}) {
  if (!(await drawLive(deps, tx.db, item.unitId, input)))
    throw invalidField('page', 'dutyItem.emptyPage', {year: input.fiscalYear})
  const title = translator('th')(`live.${input.page}`)
  return evidence.add(tx, {...input, title, onDay: tx.today, itemId: item.id, dutyId: item.dutyId}, 'evidenced')
}

/**
 * Marks evidence as withdrawn, keeping its row and the reason. A completed item is reopened if this was its only
 * evidence or its published evidence.
 */
export const evidenceWithdrawal = evidence.withdrawal({
  parent: (tx, id) => lockItem(tx, id, 'answer'),
  version: 'none',
  async apply(tx, row, {reason}: Reasoned, {parent: item}) {
    if (row.withdrawnOn) throw conflict('dutyItem.isWithdrawn')
    await evidence.change(tx, row, {withdrawnOn: tx.today, reason}, 'withdrawn')
    // Unpublish the file too: it must not stay public when colleagues can no longer open it.
    const edition = await latestOf(tx.db, item.id)
    const wasPublic = edition?.state === 'standing' && edition.evidenceId === row.id
    if (wasPublic)
      await disclosures.change(tx, edition, {state: 'withdrawn', withdrawnOn: tx.today, reason}, 'unpublished')
    const others = (await evidenceOf(tx.db, 'itemId', item.id)).some(({withdrawnOn}) => withdrawnOn === null)
    if (item.state === 'done' && (wasPublic || !others) && !item.recordOn)
      await items.change(tx, item, reopened, 'reopened')
  },
})
