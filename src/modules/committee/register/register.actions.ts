import {assertUnchanged, type Deps, type Tx} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {actorOfAccount} from '#services/accounts'
import {markFromPaper, type PaperAct, paperFields, removeScans, withdrawMarks} from '#services/from-paper'
import type {Holder} from '#services/handover'
import {field, type Input, type Versioned} from '#web'
import {partiesOf} from '../agenda/agenda-item.store.ts'
import {removeFiles} from '../assignment/assignment.actions.ts'
import {answerFiles} from '../assignment/assignment.fields.ts'
import {hasOwner, taskSubject} from '../assignment/assignment.ts'
import {checkedOwner} from '../resolution/resolution.actions.ts'
import {taskFields} from '../resolution/resolution.fields.ts'
import {resolutions, tasks} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {itemsClosedTo} from '../ties.store.ts'
import {visibleTask} from './register.store.ts'

export const doneFields = {
  doneOn: field.actDay(),
  outcome: field.textarea(8000),
  paperNumber: field.text(100, {optional: true, help: true, width: 'medium'}),
  scans: paperFields.scans,
}
type DoneInput = Versioned<typeof doneFields>

export const taskCorrectionFields = {
  ...taskFields,
  reopen: field.omissible(field.checkbox()),
  wrongScans: answerFiles.wrongScans,
  remove: field.checkbox(),
  reason: field.textarea(2000, {label: 'paperRecord.field.reason', rows: 2}),
}
type TaskCorrection = Input<typeof taskCorrectionFields>

const notByOwner = {answeredOn: null, answeredByName: null}

async function editableTask(tx: Tx, id: string, version: number | null = null) {
  if (!(await visibleTask(tx.db, tx.ability, id))) throw notFound()
  const row = await tasks.locked(tx, id, null)
  tx.require('edit', resolutionSubject, row)
  if (version !== null) assertUnchanged(row, version)
  return row
}

/**
 * Records the outcome of a task, with the letter that tells of it if there is one.
 * @throws Refusal not-found; conflict: already done, or changed by somebody else; invalid at `doneOn`: in the future
 */
export async function recordDone(tx: Tx, deps: Deps, id: string, input: DoneInput): Promise<void> {
  const {doneOn, outcome, paperNumber, scans, version} = input
  const row = await editableTask(tx, id)
  if (row.doneOn !== null || row.version !== version) throw conflict('resolutions.problem.changedMeanwhile')
  if (doneOn > tx.today) throw invalidField('doneOn', 'resolutions.problem.notYet')
  await tasks.change(tx, row, {doneOn, outcome, ...notByOwner}, 'carried-out')
  if (paperNumber === null && scans.length === 0) return
  const on = {subjectId: row.resolutionId, partId: id, unitId: row.unitId}
  await markFromPaper(tx, deps, 'resolution-answered', on, {doneOn, paperNumber, signer: null, scans})
}

/** It is withdrawn by correcting the task. */
export const resolutionAnswered: PaperAct = {label: 'resolutions.answer', subject: resolutionSubject}

/**
 * Corrects a task, gives it its owner, takes back its outcome, or removes it.
 * @returns whether it stays open without an owner @throws Refusal not-found; conflict; invalid at `who` and `dueOn`
 */
export const taskCorrection = tasks.correction({
  lock: editableTask,
  async apply(tx, row, input: TaskCorrection) {
    const {what, who, dueOn, reopen, remove, reason} = input
    if (reopen || remove)
      await withdrawMarks(tx, {subject: resolutionSubject, id: row.resolutionId, partId: row.id}, reason)
    if (remove) {
      await removeFiles(tx, taskSubject, row.id, reason)
      await tasks.remove(tx, row, 'task-removed', {reason})
      return false
    }
    const {ownerUnitId, ownerOfficialId} = row
    // the owner may have another name by now
    const known = who === row.who && hasOwner(row) ? {ownerUnitId, ownerOfficialId} : undefined
    const owner = await checkedOwner(tx, await resolutions.locked(tx, row.resolutionId, null), input, known)
    const unanswered = reopen ? {doneOn: null, outcome: null, ...notByOwner} : {}
    await tasks.change(tx, row, {what, dueOn, ...owner, ...unanswered}, 'task-corrected', {reason})
    await removeScans(tx, taskSubject, row.id, input)
    return !hasOwner(owner) && (reopen === true || row.doneOn === null)
  },
})

/** What was reported so far keeps its author. @throws Refusal not-found; conflict: the task would never reach him */
export async function passTask(tx: Tx, id: string, to: Holder, reason: string): Promise<void> {
  const row = await editableTask(tx, id)
  if (row.doneOn !== null) throw conflict('resolutions.problem.changedMeanwhile')
  const actor = to.accountId ? await actorOfAccount(tx.db, to.accountId, tx.today) : null
  const isConcerned = actor
    ? (await itemsClosedTo(tx.db, actor)).includes(row.itemId)
    : (await partiesOf(tx.db, [row.itemId])).some(({officialId}) => officialId === to.officialId)
  if (isConcerned) throw conflict('resolutions.problem.concernsOwner')
  await tasks.change(tx, row, {who: to.name, ownerOfficialId: to.officialId}, 'task-corrected', {reason})
}
