import {type Deps, type ReasonOnlyInput, type Tx, translator} from '#core'
import {conflict, invalidField} from '#lib'
import {attachUploads} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {dutyEvidence, dutyItems, listDutyEvidence} from '../duty.store.ts'
import {type DutyItemTable, dutyEvidenceSubject} from '../duty.ts'
import {lockDutyItem, reopenedItemColumns} from '../item/item.actions.ts'
import {disclosures, findLatestDisclosure} from '../openness/disclosure.store.ts'
import {generateLivePage} from './live.ts'

const maxEvidencePerItem = 100

/**
 * The input for adding evidence to a duty item. A link may come with files, such as a screenshot of the linked page.
 */
export type NewDutyEvidence =
  | {form: 'file'; title: string; onDay?: Day; uploads: readonly Upload[]}
  | {form: 'link'; title: string; onDay?: Day; url: string; uploads?: readonly Upload[]}
  | {form: 'page'; page: string; fiscalYear: number}

/**
 * Adds a file, link or live page as evidence for a duty item.
 * @returns the evidence's ID, or the existing ID if the item already has that live page
 * @throws Refusal
 */
export async function addDutyEvidence(tx: Tx, deps: Deps, itemId: string, input: NewDutyEvidence): Promise<string> {
  const item = await lockDutyItem(tx, itemId, 'answer')
  const existing = (await listDutyEvidence(tx.db, 'itemId', itemId)).filter(({withdrawnOn}) => withdrawnOn === null)
  if (existing.length >= maxEvidencePerItem) throw conflict('dutyItem.tooMuchEvidence')
  if (input.form === 'page') {
    const same = existing.find(({page, fiscalYear}) => page === input.page && fiscalYear === input.fiscalYear)
    return same?.id ?? addPage(tx, deps, item, input)
  }
  const {uploads = [], onDay = tx.today, ...row} = input
  const id = await dutyEvidence.add(tx, {...row, onDay, itemId, dutyId: item.dutyId}, 'evidenced')
  await attachUploads(tx, uploads, {subject: dutyEvidenceSubject, subjectId: id, unitId: item.unitId})
  return id
}

async function addPage(tx: Tx, deps: Deps, item: DutyItemTable, input: NewDutyEvidence & {form: 'page'}) {
  if (!(await generateLivePage(deps, tx.db, item.unitId, input)))
    throw invalidField('page', 'dutyItem.emptyPage', {year: input.fiscalYear})
  const title = translator('th')(`live.${input.page}`)
  return dutyEvidence.add(tx, {...input, title, onDay: tx.today, itemId: item.id, dutyId: item.dutyId}, 'evidenced')
}

/**
 * Marks a piece of evidence as withdrawn, keeping its row and the reason. A completed checklist item is reopened if it
 * has no other evidence, or if the withdrawn evidence was the one shown to the public.
 */
export const dutyEvidenceWithdrawal = dutyEvidence.withdrawal({
  parent: (tx, id) => lockDutyItem(tx, id, 'answer'),
  version: 'none',
  async apply(tx, row, {reason}: ReasonOnlyInput, {parent: item}) {
    if (row.withdrawnOn) throw conflict('dutyItem.isWithdrawn')
    await dutyEvidence.change(tx, row, {withdrawnOn: tx.today, reason}, 'withdrawn')
    // Unpublish the file too: it must not stay public when colleagues can no longer open it.
    const edition = await findLatestDisclosure(tx.db, item.id)
    const wasPublic = edition?.state === 'standing' && edition.evidenceId === row.id
    if (wasPublic)
      await disclosures.change(tx, edition, {state: 'withdrawn', withdrawnOn: tx.today, reason}, 'unpublished')
    const others = (await listDutyEvidence(tx.db, 'itemId', item.id)).some(({withdrawnOn}) => withdrawnOn === null)
    if (item.state === 'done' && (wasPublic || !others) && !item.recordOn)
      await dutyItems.change(tx, item, reopenedItemColumns, 'reopened')
  },
})
