import type {Deps, Reader, Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {attachUploads, filesOfRecord, removeFile} from '#services/files'
import {removeScans} from '#services/signatures'
import {oversightLetters} from '../oversight/letter.store.ts'
import {listResolutionTasks, resolutionTasks} from '../resolution/resolution.store.ts'
import type {ResolutionTaskTable} from '../tables.ts'
import type {AnswerFilesInput, LetterAnswer, TaskAnswer} from './assignment.fields.ts'
import {findOwnAssignedLetter, findOwnAssignedTask} from './assignment.store.ts'
import {
  isLetterClosed,
  isOwnerKnownUnitOrOfficial,
  isTaskClosed,
  oversightLetterSubject,
  resolutionTaskKey,
  resolutionTaskSubject,
} from './assignment.ts'
import {isSameOwner, type TaskOwner} from './owner.ts'

/**
 * Attaches new files to an answer, and removes those marked as attached by mistake.
 * @throws Refusal invalid: an upload is not accepted, or a file to remove does not belong to this answer
 */
export async function updateAnswerFiles(
  tx: Tx,
  owner: Parameters<typeof attachUploads>[2],
  {files, wrongScans}: AnswerFilesInput,
) {
  await removeScans(tx, owner.subject, owner.subjectId, {wrongScans, reason: 'แนบไฟล์ผิด'})
  await attachUploads(tx, files, owner)
}

export async function removeAnswerFiles(tx: Tx, subject: string, id: string, reason: string): Promise<void> {
  for (const file of await filesOfRecord(tx.db, subject, id)) await removeFile(tx, file.id, reason)
}

/**
 * Records the owner's progress report on a task. A new answer replaces the previous one, which also serves to correct
 * it.
 * @throws Refusal not-found; conflict: the secretary has recorded the outcome, or the task has changed meanwhile
 */
export async function answerResolutionTask(
  tx: Tx,
  {keys}: Pick<Deps, 'keys'>,
  id: string,
  input: TaskAnswer,
): Promise<void> {
  const task = orNotFound(await findOwnAssignedTask(tx.db, tx.ability, id))
  const row = await resolutionTasks.locked(tx, id, input.version)
  if (isTaskClosed(row)) throw conflict('assignment.problem.recorded')
  const doneOn = input.state === 'done' ? (input.doneOn ?? tx.today) : null
  const answer = {doneOn, outcome: input.outcome, answeredOn: tx.today, answeredByName: tx.actor.name}
  await resolutionTasks.change(tx, row, answer, doneOn === null ? 'progress-reported' : 'carried-out')
  const sealed = task.secrecy === 'open' ? {} : {sealWith: keys}
  await updateAnswerFiles(tx, {subject: resolutionTaskSubject, subjectId: id, unitId: row.unitId, ...sealed}, input)
}

/**
 * Records or corrects the addressee's answer to an oversight letter. A correction keeps the answer's original date.
 * @throws Refusal not-found; conflict
 */
export async function answerAssignedLetter(tx: Tx, id: string, input: LetterAnswer): Promise<void> {
  const letter = orNotFound(await findOwnAssignedLetter(tx.db, tx.ability, id))
  const row = await oversightLetters.locked(tx, id, input.version)
  if (isLetterClosed(row)) throw conflict('assignment.problem.recorded')
  const {unitId} = letter
  const by = {answeredOn: row.answeredOn ?? tx.today, answeredByName: tx.actor.name}
  await oversightLetters.change(tx, row, {answer: input.answer, answerLetter: input.answerLetter, ...by}, 'answered', {
    unitId,
  })
  await updateAnswerFiles(tx, {subject: oversightLetterSubject, subjectId: id, unitId}, input)
}

type NewTask = Pick<ResolutionTaskTable, 'resolutionId' | 'committeeId' | 'unitId' | 'itemId' | 'what' | 'dueOn'>

/** Lists the rows of a task, one for each owner. */
export const listTaskRowsPerOwner = async (db: Reader, task: NewTask): Promise<ResolutionTaskTable[]> =>
  (await listResolutionTasks(db, task.resolutionId)).filter((row) => resolutionTaskKey(row) === resolutionTaskKey(task))

/** Assigns a task to these owners, without creating a second row for an owner who already has it. */
export async function assignTaskToOwners(tx: Tx, task: NewTask, owners: readonly TaskOwner[]): Promise<void> {
  const rows = await listTaskRowsPerOwner(tx.db, task)
  const {resolutionId, committeeId, unitId, itemId, what, dueOn} = task
  for (const owner of owners) {
    const row = rows.find((each) => isSameOwner(each, owner))
    if (!row)
      await resolutionTasks.add(tx, {resolutionId, committeeId, unitId, itemId, what, dueOn, ...owner}, 'task-given')
    else if (
      owner.groupName
        ? row.groupName !== owner.groupName
        : isOwnerKnownUnitOrOfficial(owner) && !isOwnerKnownUnitOrOfficial(row)
    )
      await resolutionTasks.change(tx, await resolutionTasks.locked(tx, row.id, null), owner, 'task-corrected')
  }
}
