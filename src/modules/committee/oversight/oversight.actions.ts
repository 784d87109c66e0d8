import {assertVersionUnchanged, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, notFound} from '#lib'
import {filesOfRecord, removeFile, storeFile} from '#services/files'
import type {Upload} from '#web'
import {removeAnswerFiles} from '../assignment/assignment.actions.ts'
import {oversightLetterSubject} from '../assignment/assignment.ts'
import {lockEditableCommittee} from '../committee/committee.actions.ts'
import {listLettersAndDrafts, oversightLetters} from './letter.store.ts'
import type {ProjectInput, VisitInput} from './oversight.fields.ts'
import {listOversightVisits, listVisitRemarks, oversightProjects, oversightVisits} from './oversight.store.ts'
import {isOversightCommittee, joinVisitorNames, visitSubject} from './oversight.ts'
import {deleteVisitRemark} from './remark.actions.ts'

/**
 * Adds a project to the plan of its fiscal year.
 * @returns its id @throws Refusal not-found, forbidden; conflict when the committee is closed
 */
export async function addOversightProject(tx: Tx, committeeId: string, input: ProjectInput): Promise<string> {
  const committee = await lockEditableCommittee(tx, committeeId)
  if (!isOversightCommittee(committee)) throw notFound()
  return oversightProjects.add(tx, 'edit', {...input, committeeId, unitId: committee.unitId}, 'project-chosen')
}

/**
 * Locks a project for a change, and requires permission to edit it.
 * @throws Refusal not-found, forbidden; conflict when its committee is closed
 */
export async function lockEditableProject(tx: Tx, id: string, version: number | null = null) {
  const row = await oversightProjects.lockForUpdate(tx, id, 'edit', null)
  if (row.removedOn !== null) throw notFound()
  await lockEditableCommittee(tx, row.committeeId)
  if (version !== null) assertVersionUnchanged(row, version)
  return row
}

export const projectCorrection = oversightProjects.correction({
  lock: lockEditableProject,
  // Here `reason` is a column that says why the project was chosen, and not the reason for the correction.
  apply: (tx, row, input: ProjectInput) => oversightProjects.change(tx, row, input, 'project-changed'),
})

/** Records a visit to a project, with pictures. @throws Refusal invalid at `pictures` */
export async function recordOversightVisit(
  tx: Tx,
  projectId: string,
  input: VisitInput,
  pictures: readonly Upload[],
): Promise<void> {
  const {committeeId, unitId} = await lockEditableProject(tx, projectId)
  const id = await oversightVisits.add(tx, {...toVisitColumns(input), projectId, committeeId, unitId}, 'visited')
  await addPictures(tx, {id, unitId}, pictures)
}

/** Corrects the record of a visit. New pictures are added to those it has. */
export async function changeOversightVisit(
  tx: Tx,
  projectId: string,
  id: string,
  input: VisitInput & {version: number},
  pictures: readonly Upload[],
): Promise<void> {
  await lockEditableProject(tx, projectId)
  const row = (await listOversightVisits(tx.db, tx.ability, [projectId])).find((visit) => visit.id === id)
  if (!row) throw notFound()
  assertVersionUnchanged(row, input.version)
  await oversightVisits.change(tx, row, toVisitColumns(input), 'visit-changed')
  await addPictures(tx, row, pictures)
}

const toVisitColumns = ({visitedOn, observations, found, ...who}: VisitInput) => ({
  visitedOn,
  visitors: joinVisitorNames(who),
  observations,
  found,
})

async function addPictures(tx: Tx, {id, unitId}: {id: string; unitId: string}, pictures: readonly Upload[]) {
  for (const {name, content} of pictures)
    await storeFile(tx, {name, content, subject: visitSubject, subjectId: id, unitId, field: 'pictures'})
}

/**
 * Removes a project that was chosen by mistake.
 * @throws Refusal not-found; conflict: changed by somebody else, or it has visits or letters
 */
export const projectWithdrawal = oversightProjects.withdrawal({
  lock: lockEditableProject,
  async apply(tx, row, {reason}: ReasonOnlyInput) {
    const done = [
      ...(await listOversightVisits(tx.db, tx.ability, [row.id])),
      ...(await listLettersAndDrafts(tx.db, [row.id])),
    ]
    if (done.length > 0) throw conflict('oversight.problem.workedOn')
    const {name, agency, fiscalYear} = row
    await oversightProjects.change(tx, row, {removedOn: tx.today}, 'project-removed', {
      before: {name, agency, fiscalYear},
      reason,
    })
  },
})

/**
 * Removes a picture or document from a visit. The audit trail keeps the file's name.
 * @throws Refusal not-found
 */
export async function removeVisitPicture(tx: Tx, projectId: string, visitId: string, fileId: string): Promise<void> {
  await lockEditableProject(tx, projectId)
  const all = await listOversightVisits(tx.db, tx.ability, [projectId])
  if (!all.some(({id}) => id === visitId)) throw notFound()
  const files = await filesOfRecord(tx.db, visitSubject, visitId)
  if (!files.some(({id}) => id === fileId)) throw notFound()
  await removeFile(tx, fileId)
}

/** Removes a visit with its pictures and remarks. @throws Refusal not-found; conflict: a letter reports it */
export async function removeOversightVisit(tx: Tx, projectId: string, id: string, reason: string): Promise<void> {
  await lockEditableProject(tx, projectId)
  const visit = await oversightVisits.locked(tx, id, null, {projectId})
  if ((await listLettersAndDrafts(tx.db, [projectId])).some(({visitId}) => visitId === id))
    throw conflict('oversight.problem.reported')
  for (const file of await filesOfRecord(tx.db, visitSubject, id)) await removeFile(tx, file.id, reason)
  for (const remark of await listVisitRemarks(tx.db, projectId))
    if (remark.visitId === id) await deleteVisitRemark(tx, remark, visit.unitId)
  await oversightVisits.remove(tx, visit, 'visit-removed', {reason})
}

/** Removes the record of a letter with its answer. @throws Refusal not-found */
export async function removeOversightLetter(tx: Tx, projectId: string, id: string, reason: string): Promise<void> {
  const {unitId} = await lockEditableProject(tx, projectId)
  await oversightLetters.remove(tx, await oversightLetters.locked(tx, id, null, {projectId}), 'letter-removed', {
    unitId,
    reason,
  })
  await removeAnswerFiles(tx, oversightLetterSubject, id, reason)
}
