import type {Deps, Reader, ReasonOnlyInput, Tx} from '#core'
import {conflict, invalid, invalidField, type Message, notFound, pluckIds} from '#lib'
import {isAfterLastServiceDay, loadLastServiceDayLookup, lockProvince} from '#modules/personnel'
import {listRecordDecisions} from '#services/approvals'
import {assertRecordUnused} from '#services/disposal'
import {archiveIssuedDocument} from '#services/documents'
import {addYears, fiscalYearStart} from '#thai'
import {deletePrefilledDutyRows, hasRecordedDutyWork, listRemovedPmqaActionCopyIds} from '../disposal/years.store.ts'
import {
  duties,
  dutyById,
  dutyItems,
  findDutyYear,
  findLastEditedDutyYear,
  listDutyEvidence,
  listDutyItems,
} from '../duty.store.ts'
import {type DutyItemTable, type DutyKind, type DutyTable, dutyItemSubject, dutySubject} from '../duty.ts'
import {dutyEvidenceTemplate, generateLivePage} from '../evidence/live.ts'
import {hooksByDutyKind} from '../hooks-by-kind.ts'
import {requireOpenDutyYear} from '../item/item.actions.ts'
import {listPossibleItemOwners} from '../item/owner.store.ts'
import {applyChecklistChanges, newDutyItemColumns} from '../list/list.actions.ts'
import {type Checklist, diffChecklist, isOnChecklist, loadChecklist} from '../list/list.ts'
import {dutyYearTemplate} from './year.paper.ts'

/**
 * Chooses a new year's checklist: the one that the office edited in an earlier year, unless there is a newer checklist
 * file.
 */
async function loadInitialChecklist(deps: Deps, db: Reader, {unitId, kind, fiscalYear}: NewDutyYearInput) {
  const file = loadChecklist(deps, kind, fiscalYear)
  const own = await findLastEditedDutyYear(db, unitId, kind, fiscalYear)
  if (!own || own.fiscalYear < file.head.listYear) return file
  const {listYear, listSource, listCertainty, listEditedOn, more} = own
  return {
    head: {...file.head, listYear, listSource, listCertainty, listEditedOn, more},
    items: (await listDutyItems(db, own.id))
      .filter(isOnChecklist)
      .map((item) => shiftItemByYears(item, fiscalYear - own.fiscalYear)),
  }
}

function shiftItemByYears(
  {code, position, title, demands, page, yearsBack, more, doneBy, dueOn}: DutyItemTable,
  years: number,
) {
  return {code, position, title, demands, page, yearsBack, more, doneBy, dueOn: addYears(dueOn, years)}
}

/**
 * The input for opening a duty year. `copy` carries over last year's extra items, its answers as drafts, and the owners
 * who will still be in service.
 */
export type NewDutyYearInput = {unitId: string; kind: DutyKind; fiscalYear: number; copy?: boolean}

/**
 * Opens a duty for a fiscal year, and creates its items from the checklist.
 * @returns the duty year's ID
 * @throws Refusal
 */
export async function openDutyYear(tx: Tx, deps: Deps, {copy, ...input}: NewDutyYearInput): Promise<string> {
  const {unitId, kind, fiscalYear} = input
  tx.require('edit', dutySubject, input)
  await lockProvince(tx.db, unitId)
  if (await findDutyYear(tx.db, unitId, kind, fiscalYear)) throw invalidField('fiscalYear', 'duty.isThere')
  const list = await loadInitialChecklist(deps, tx.db, input)
  const duty = await dutyById(tx.db, await duties.add(tx, null, {...input, ...list.head}, 'opened'))
  const from = copy ? await findDutyYear(tx.db, unitId, kind, fiscalYear - 1) : undefined
  const before = new Map((from ? await listDutyItems(tx.db, from.id) : []).map((item) => [item.code, item]))
  const earlier = new Set([...before.values()].map(({ownerId}) => ownerId))
  const owners = from ? (await listPossibleItemOwners(tx.db, unitId, tx.today)).filter(({id}) => earlier.has(id)) : []
  const lastDayOf = await loadLastServiceDayLookup(
    tx.db,
    owners.map(({officialId}) => officialId),
  )
  const own = [...before.values()]
    .filter(({listed}) => listed === 0)
    .map((item) => ({...shiftItemByYears(item, 1), listed: 0}))
  const rows = [...list.items.map((item) => ({...item, listed: 1})), ...own].map((item) => {
    const {ownerId = null, answer = null} = before.get(item.code) ?? {}
    const day = item.dueOn ?? fiscalYearStart(fiscalYear)
    const stays = owners.some(
      ({id, officialId}) => id === ownerId && !isAfterLastServiceDay(lastDayOf(officialId, null), day),
    )
    return {...item, ...newDutyItemColumns(duty), answer, ownerId: stays ? ownerId : null}
  })
  await dutyItems.addAll(tx, rows)
  if (!from) return duty.id
  const pairs = (await listDutyItems(tx.db, duty.id)).flatMap((to) => {
    const was = before.get(to.code)
    return was ? [{from: was, to}] : []
  })
  await hooksByDutyKind[kind]?.copy?.(tx, {from, to: duty}, pairs, deps)
  return duty.id
}

/**
 * Updates an open duty year to a changed checklist file, without deleting any item. `seen` is the hash of the checklist
 * that the user previewed.
 */
export async function adoptUpdatedChecklist(tx: Tx, deps: Deps, id: string, seen: string): Promise<void> {
  const duty = requireOpenDutyYear(await duties.lockForUpdate(tx, id, 'edit', null))
  const list: Checklist = loadChecklist(deps, duty.kind, duty.fiscalYear)
  if (list.head.listHash !== seen) throw conflict('duty.listChangedAgain')
  await duties.change(
    tx,
    duty,
    {...list.head, listEditedOn: null, listConfirmedOn: null, listConfirmedByName: null},
    'relisted',
  )
  await applyChecklistChanges(tx, duty, diffChecklist(await listDutyItems(tx.db, id), list.items))
}

const listLivePageEvidence = async (db: Reader, dutyId: string) => {
  const itemsById = new Map((await listDutyItems(db, dutyId)).map((item) => [item.id, item]))
  return (await listDutyEvidence(db, 'dutyId', dutyId)).flatMap((row) => {
    const item = itemsById.get(row.itemId)
    return item && row.form === 'page' && !row.withdrawnOn ? [{...row, item}] : []
  })
}

/** Lists every reason why a duty year cannot be closed yet. */
export async function listDutyClosingObstacles(deps: Deps, db: Reader, duty: DutyTable): Promise<Message[]> {
  const open = (await listDutyItems(db, duty.id)).filter(({state}) => state === 'open').map(({code}) => code)
  const found: Message[] = open.length > 0 ? [{key: 'duty.stillOpen', values: {codes: open.join(', ')}}] : []
  const pages = Map.groupBy(await listLivePageEvidence(db, duty.id), ({page, fiscalYear}) => `${page} ${fiscalYear}`)
  for (const same of pages.values()) {
    if (!same[0] || (await generateLivePage(deps, db, duty.unitId, same[0]))) continue
    for (const {item, title} of same.filter(({item}) => item.state !== 'dropped'))
      found.push({key: 'duty.pageGone', values: {code: item.code, title}})
  }
  return [...found, ...((await hooksByDutyKind[duty.kind]?.hindrances?.(db, duty)) ?? [])]
}

/**
 * Closes a duty year, and archives its summary and its live-page evidence as of today.
 * @throws Refusal invalid, listing every obstacle
 */
export async function closeDutyYear(tx: Tx, deps: Deps, id: string, version: number | null = null): Promise<void> {
  const duty = requireOpenDutyYear(await duties.lockForUpdate(tx, id, 'edit', version))
  const hindrances = await listDutyClosingObstacles(deps, tx.db, duty)
  if (hindrances.length > 0) throw invalid(hindrances.map((message) => ({field: '', message})))
  await duties.change(tx, duty, {closedOn: tx.today}, 'closed')
  await hooksByDutyKind[duty.kind]?.closing?.(tx, deps, duty)
  for (const row of await listLivePageEvidence(tx.db, id))
    if (row.item.state !== 'dropped')
      await archiveIssuedDocument(tx, deps, dutyEvidenceTemplate, row.id, {on: tx.today})
  await archiveIssuedDocument(tx, deps, dutyYearTemplate, id, {on: tx.today})
}

/** Reopens a closed duty year. The documents archived at its closing remain as earlier editions. */
export async function reopenDutyYear(tx: Tx, id: string, version: number | null, reason: string): Promise<void> {
  const duty = await duties.lockForUpdate(tx, id, 'edit', version)
  if (duty.destroyedOn) throw notFound()
  if (!duty.closedOn) throw conflict('duty.isOpen')
  await duties.change(tx, duty, {closedOn: null}, 'reopened', {after: {reason}})
}

/**
 * Deletes a duty year that was opened by mistake.
 * @throws Refusal conflict if work has been recorded in it, or it is under a legal hold
 */
export const dutyYearWithdrawal = duties.withdrawal({
  action: 'edit',
  async apply(tx, duty, {reason}: ReasonOnlyInput) {
    const {id} = requireOpenDutyYear(duty)
    if ((await hasRecordedDutyWork(tx.db, id)) || (await listRecordDecisions(tx.db, dutySubject, id)).length > 0)
      throw conflict('duty.hasWork')
    const copies = await listRemovedPmqaActionCopyIds(tx.db, {...duty, fiscalYear: duty.fiscalYear - 1})
    const itemIds = [...pluckIds(await listDutyItems(tx.db, id)), ...copies]
    await assertRecordUnused(tx, 'duty', {[dutySubject]: [id], [dutyItemSubject]: itemIds}, 'duty.hasWork')
    await deletePrefilledDutyRows(tx.db, id)
    await duties.remove(tx, duty, 'removed', {reason})
  },
})
