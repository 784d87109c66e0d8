import {assertUnchanged, type Deps, differs, type Tx} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {actorOfAccount} from '#services/accounts'
import {markFromPaper, type PaperAct, paperFields, removeScans, withdrawMarks} from '#services/from-paper'
import type {Holder} from '#services/handover'
import {field, type Input, type Versioned} from '#web'
import {partiesOf} from '../agenda/agenda-item.store.ts'
import {giveTask, removeFiles, rowsOfTask} from '../assignment/assignment.actions.ts'
import {answerFiles, sharedTaskFields} from '../assignment/assignment.fields.ts'
import {hasOwner, taskSubject} from '../assignment/assignment.ts'
import {isSameOwner} from '../assignment/owner.ts'
import {checkedOwners} from '../resolution/resolution.actions.ts'
import {taskFields} from '../resolution/resolution.fields.ts'
import {resolutions, tasks, tasksOf} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {redraftLetters} from '../resolution/resolution-letter.actions.ts'
import type {ResolutionTaskTable} from '../tables.ts'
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

export const sharedCorrectionFields = {
  ...sharedTaskFields,
  remove: field.checkbox({label: 'resolutions.sharedCorrection.remove'}),
  reason: taskCorrectionFields.reason,
}

const notByOwner = {answeredOn: null, answeredByName: null}

async function editableTask(tx: Tx, id: string, version: number | null = null) {
  if (!(await visibleTask(tx.db, tx.ability, id))) throw notFound()
  const row = await tasks.locked(tx, id, null)
  tx.require('edit', resolutionSubject, row)
  if (version !== null) assertUnchanged(row, version)
  return row
}

/**
 * Records the outcome of a resolution's task, with the letter that reported it if there is one.
 * @throws Refusal not-found; conflict: already done, or changed by someone else; invalid at `doneOn`: in the future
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

/**
 * Marks the answer to a resolution's task as recorded from paper. Such an answer is withdrawn by correcting the task.
 */
export const resolutionAnswered: PaperAct = {label: 'resolutions.answer', subject: resolutionSubject}

const withdrawPaperAnswer = (tx: Tx, {id, resolutionId}: ResolutionTaskTable, reason: string) =>
  withdrawMarks(tx, {subject: resolutionSubject, id: resolutionId, partId: id}, reason)

async function removeTask(tx: Tx, row: ResolutionTaskTable, reason: string): Promise<void> {
  await withdrawPaperAnswer(tx, row, reason)
  await removeFiles(tx, taskSubject, row.id, reason)
  await tasks.remove(tx, row, 'task-removed', {reason})
}

/**
 * Clears the group name (such as "all agencies") from a shared task's other rows when one owner leaves, so that
 * documents name the remaining owners individually.
 */
async function leaveGroup(tx: Tx, row: ResolutionTaskTable, reason: string): Promise<void> {
  if (row.groupName === null) return
  for (const {id, groupName} of await rowsOfTask(tx.db, row))
    if (id !== row.id && groupName !== null)
      await tasks.change(tx, await tasks.locked(tx, id, null), {groupName: null}, 'task-corrected', {reason})
}

/**
 * Corrects, assigns, reopens or removes one owner's task.
 * @returns whether the task stays open without an owner
 * @throws Refusal not-found; conflict; invalid at `who` and `dueOn`
 */
export const taskCorrection = tasks.correction({
  lock: editableTask,
  async apply(tx, row, input: TaskCorrection) {
    const {what, who, dueOn, reopen, remove, reason} = input
    const before = await tasksOf(tx.db, row.resolutionId)
    const staysInGroup = !remove && !differs(row, {what, who, dueOn})
    if (!staysInGroup) await leaveGroup(tx, row, reason)
    if (remove) {
      await removeTask(tx, row, reason)
      await redraftLetters(tx, before)
      return false
    }
    if (reopen) await withdrawPaperAnswer(tx, row, reason)
    const resolution = await resolutions.locked(tx, row.resolutionId, null)
    const owners = await checkedOwners(tx, resolution, input, [{...row, groupName: null}])
    const task = {...row, what, dueOn}
    const rows = await rowsOfTask(tx.db, task)
    const owner =
      owners.find((each) => isSameOwner(each, row)) ??
      owners.find((each) => !rows.some((other) => isSameOwner(each, other)))
    if (!owner) throw invalidField('who', 'resolutions.problem.hasTask')
    // When a task is reassigned to several owners, none of them may inherit the previous owner's answer.
    if (owners.length > 1 && !isSameOwner(owner, row) && row.outcome !== null && !reopen)
      throw invalidField('who', 'resolutions.problem.hasAnswered', {name: row.who})
    const unanswered = reopen ? {doneOn: null, outcome: null, ...notByOwner} : {}
    const {groupName} = staysInGroup && hasOwner(row) ? row : owner
    await tasks.change(tx, row, {what, dueOn, ...owner, groupName, ...unanswered}, 'task-corrected', {reason})
    await giveTask(tx, task, owners)
    await redraftLetters(tx, before)
    await removeScans(tx, taskSubject, row.id, input)
    return !owners.every(hasOwner) && (reopen === true || row.doneOn === null)
  },
})

/**
 * Corrects or removes a shared task for all its owners. A correction keeps their answers.
 * @returns whether any entered name matches no known owner
 * @throws Refusal not-found; conflict; invalid
 */
export const sharedCorrection = tasks.correction({
  lock: editableTask,
  async apply(tx, task, input: Input<typeof sharedCorrectionFields>) {
    const {what, dueOn, remove, reason} = input
    const resolution = await resolutions.locked(tx, task.resolutionId, null)
    const rows = await rowsOfTask(tx.db, task)
    const before = await tasksOf(tx.db, task.resolutionId)
    const owners = remove ? [] : await checkedOwners(tx, resolution, input, rows)
    for (const {id} of rows) {
      const row = await tasks.locked(tx, id, null)
      const owner = owners.find((each) => isSameOwner(each, row))
      if (owner) await tasks.change(tx, row, {what, dueOn, ...owner}, 'task-corrected', {reason})
      else if (remove || row.outcome === null) await removeTask(tx, row, reason)
      // An owner who has answered cannot be dropped, so that a checkbox left unticked by mistake does not delete the
      // answer.
      else throw invalidField('who', 'resolutions.problem.hasAnswered', {name: row.who})
    }
    await giveTask(tx, {...task, what, dueOn}, owners)
    await redraftLetters(tx, before)
    return !owners.every(hasOwner)
  },
})

/**
 * Reassigns a resolution's task to another person. Progress that was already reported keeps its author.
 * @throws Refusal not-found; conflict: the item concerns the new owner, who could therefore never see the task
 */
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
