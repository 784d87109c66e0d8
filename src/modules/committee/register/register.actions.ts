import {assertVersionUnchanged, type Deps, hasChangedFields, type Reader, type Tx} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {findAccountActor} from '#services/accounts'
import type {ResponsibilityHolder} from '#services/handover'
import {
  commonPaperRecordFields,
  recordSignature,
  removeScans,
  type SignatureHandler,
  withdrawPaperEntries,
} from '#services/signatures'
import type {Day} from '#thai'
import {field, type Input, type VersionedInput} from '#web'
import {listAgendaItemParties} from '../agenda/agenda-item.store.ts'
import {assignTaskToOwners, listTaskRowsPerOwner, removeAnswerFiles} from '../assignment/assignment.actions.ts'
import {answerFileFields, multiOwnerTaskFields} from '../assignment/assignment.fields.ts'
import {isOwnerKnownUnitOrOfficial, resolutionTaskSubject} from '../assignment/assignment.ts'
import {isSameOwner, type TaskOwner} from '../assignment/owner.ts'
import {resolveTaskOwners} from '../resolution/resolution.actions.ts'
import {resolutionTaskFields} from '../resolution/resolution.fields.ts'
import {resolutions, resolutionTasks} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import type {ResolutionTaskTable} from '../tables.ts'
import {listItemsHiddenFromTaskOwner} from '../ties.store.ts'
import {findVisibleResolutionTask} from './register.store.ts'

export const taskCompletionFields = {
  doneOn: field.actDay(),
  outcome: field.textarea(8000),
  paperNumber: field.text(100, {optional: true, help: true, width: 'medium'}),
  scans: commonPaperRecordFields.scans,
}
type TaskCompletionInput = VersionedInput<typeof taskCompletionFields>

export const taskCorrectionFields = {
  ...resolutionTaskFields,
  reopen: field.asRemovableField(field.checkbox()),
  wrongScans: answerFileFields.wrongScans,
  remove: field.checkbox(),
  reason: field.textarea(2000, {label: 'paperRecord.field.reason', rows: 2}),
}
type TaskCorrection = Input<typeof taskCorrectionFields>

export const sharedTaskCorrectionFields = {
  ...multiOwnerTaskFields,
  remove: field.checkbox({label: 'resolutions.sharedCorrection.remove'}),
  reason: taskCorrectionFields.reason,
}

const noOwnerAnswer = {answeredOn: null, answeredByName: null}

async function editableTask(tx: Tx, id: string, version: number | null = null) {
  if (!(await findVisibleResolutionTask(tx.db, tx.ability, id))) throw notFound()
  const row = await resolutionTasks.locked(tx, id, null)
  tx.require('edit', resolutionSubject, row)
  if (version !== null) assertVersionUnchanged(row, version)
  return row
}

/**
 * Records the outcome of a resolution's task, with the letter that reported it if there is one.
 * @throws Refusal not-found; conflict: already done, or changed by someone else; invalid at `doneOn`
 */
export async function completeResolutionTask(
  tx: Tx,
  deps: Deps,
  id: string,
  input: TaskCompletionInput,
): Promise<void> {
  const {doneOn, outcome, paperNumber, scans, version} = input
  const row = await editableTask(tx, id)
  if (row.doneOn !== null || row.version !== version) throw conflict('resolutions.problem.changedMeanwhile')
  await resolutionTasks.change(tx, row, {doneOn, outcome, ...noOwnerAnswer}, 'carried-out')
  if (paperNumber === null && scans.length === 0) return
  const on = {subjectId: row.resolutionId, partId: id, unitId: row.unitId}
  await recordSignature(tx, deps, 'resolution-answered', on, {doneOn, paperNumber, signer: null, scans})
}

/**
 * Handles a paper letter that reports on a task assigned by a committee resolution. The handler has no withdrawal
 * function, because the user removes such a report by correcting the task.
 */
export const resolutionAnswerOnPaperHandler: SignatureHandler = {
  label: 'resolutions.answer',
  subject: resolutionSubject,
}

const withdrawPaperAnswer = (tx: Tx, {id, resolutionId}: ResolutionTaskTable, reason: string) =>
  withdrawPaperEntries(tx, {subject: resolutionSubject, id: resolutionId, partId: id}, reason)

async function removeTask(tx: Tx, row: ResolutionTaskTable, reason: string): Promise<void> {
  await withdrawPaperAnswer(tx, row, reason)
  await removeAnswerFiles(tx, resolutionTaskSubject, row.id, reason)
  await resolutionTasks.remove(tx, row, 'task-removed', {reason})
}

/**
 * Clears the group name (such as "all agencies") from a shared task's other rows when one owner leaves, so that
 * documents name the remaining owners individually.
 */
async function clearOwnerGroupName(tx: Tx, row: ResolutionTaskTable, reason: string): Promise<void> {
  if (row.groupName === null) return
  for (const {id, groupName} of await listTaskRowsPerOwner(tx.db, row))
    if (id !== row.id && groupName !== null)
      await resolutionTasks.change(
        tx,
        await resolutionTasks.locked(tx, id, null),
        {groupName: null},
        'task-corrected',
        {reason},
      )
}

/**
 * Corrects, assigns, reopens or removes a task that a committee resolution set. A task can have several owners, and
 * this acts on one owner's row.
 * @returns whether the task stays open without an owner
 * @throws Refusal not-found; conflict; invalid at `who` and `dueOn`
 */
export const taskCorrection = resolutionTasks.correction({
  lock: editableTask,
  async apply(tx, row, input: TaskCorrection) {
    const {what, who, dueOn, reopen, remove, reason} = input
    const staysInGroup = !remove && !hasChangedFields(row, {what, who, dueOn})
    if (!staysInGroup) await clearOwnerGroupName(tx, row, reason)
    if (remove) {
      await removeTask(tx, row, reason)
      return false
    }
    if (reopen) await withdrawPaperAnswer(tx, row, reason)
    const resolution = await resolutions.locked(tx, row.resolutionId, null)
    const owners = await resolveTaskOwners(tx, resolution, input, [{...row, groupName: null}])
    const task = {...row, what, dueOn}
    const rows = await listTaskRowsPerOwner(tx.db, task)
    const owner =
      owners.find((each) => isSameOwner(each, row)) ??
      owners.find((each) => !rows.some((other) => isSameOwner(each, other)))
    if (!owner) throw invalidField('who', 'resolutions.problem.hasTask')
    // When a task is reassigned to several owners, none of them may inherit the previous owner's answer.
    if (owners.length > 1 && !isSameOwner(owner, row) && row.outcome !== null && !reopen)
      throw invalidField('who', 'resolutions.problem.hasAnswered', {name: row.who})
    const unanswered = reopen ? {doneOn: null, outcome: null, ...noOwnerAnswer} : {}
    const {groupName} = staysInGroup && isOwnerKnownUnitOrOfficial(row) ? row : owner
    await resolutionTasks.change(tx, row, {what, dueOn, ...owner, groupName, ...unanswered}, 'task-corrected', {reason})
    await assignTaskToOwners(tx, task, owners)
    await removeScans(tx, resolutionTaskSubject, row.id, input)
    return !owners.every(isOwnerKnownUnitOrOfficial) && (reopen === true || row.doneOn === null)
  },
})

/**
 * Corrects or removes a shared task for all its owners. A correction keeps their answers.
 * @returns whether any entered name matches no known owner
 * @throws Refusal not-found; conflict; invalid
 */
export const sharedTaskCorrection = resolutionTasks.correction({
  lock: editableTask,
  async apply(tx, task, input: Input<typeof sharedTaskCorrectionFields>) {
    const {what, dueOn, remove, reason} = input
    const resolution = await resolutions.locked(tx, task.resolutionId, null)
    const rows = await listTaskRowsPerOwner(tx.db, task)
    const owners = remove ? [] : await resolveTaskOwners(tx, resolution, input, rows)
    for (const {id} of rows) {
      const row = await resolutionTasks.locked(tx, id, null)
      const owner = owners.find((each) => isSameOwner(each, row))
      if (owner) await resolutionTasks.change(tx, row, {what, dueOn, ...owner}, 'task-corrected', {reason})
      else if (remove || row.outcome === null) await removeTask(tx, row, reason)
      // Refuse to remove a task owner who has already reported on the task. Otherwise, unticking that owner by mistake
      // would delete their report.
      else throw invalidField('who', 'resolutions.problem.hasAnswered', {name: row.who})
    }
    await assignTaskToOwners(tx, {...task, what, dueOn}, owners)
    return !owners.every(isOwnerKnownUnitOrOfficial)
  },
})

/** Selects the agenda items that concern an official or from which the official is recused. */
export async function listItemsConcerningOwner(
  db: Reader,
  {accountId, officialId}: Pick<ResponsibilityHolder, 'accountId' | 'officialId'>,
  itemIds: readonly string[],
  today: Day,
): Promise<string[]> {
  const actor = accountId ? await findAccountActor(db, accountId, today) : null
  const concerning = actor
    ? await listItemsHiddenFromTaskOwner(db, actor, today)
    : (await listAgendaItemParties(db, itemIds)).flatMap((party) =>
        party.officialId === officialId ? party.itemId : [],
      )
  return itemIds.filter((id) => concerning.includes(id))
}

/** Gives one row of a task to another owner. The caller must check the permission and the owner. */
export async function changeTaskOwner(tx: Tx, id: string, owner: TaskOwner, reason: string): Promise<void> {
  const row = await resolutionTasks.locked(tx, id, null)
  await clearOwnerGroupName(tx, row, reason)
  await resolutionTasks.change(tx, row, owner, 'task-corrected', {reason})
}

/**
 * Reassigns a resolution's task to another person. Progress that was already reported keeps its author.
 * @throws Refusal not-found; conflict: the item concerns the new owner, who could therefore never see the task
 */
export async function reassignResolutionTask(
  tx: Tx,
  id: string,
  to: ResponsibilityHolder,
  reason: string,
): Promise<void> {
  const row = await editableTask(tx, id)
  if (row.doneOn !== null) throw conflict('resolutions.problem.changedMeanwhile')
  if ((await listItemsConcerningOwner(tx.db, to, [row.itemId], tx.today)).length > 0)
    throw conflict('resolutions.problem.concernsOwner')
  await resolutionTasks.change(tx, row, {who: to.name, ownerOfficialId: to.officialId}, 'task-corrected', {reason})
}
