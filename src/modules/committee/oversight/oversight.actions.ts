import {assertUnchanged, type Reasoned, type Tx} from '#core'
import {conflict, notFound} from '#lib'
import {filesOfRecord, removeFile, storeFile} from '#services/files'
import type {Upload} from '#web'
import {removeFiles} from '../assignment/assignment.actions.ts'
import {letterSubject} from '../assignment/assignment.ts'
import {editableCommittee} from '../committee/committee.actions.ts'
import {letters, lettersAndDraftsOf} from './letter.store.ts'
import type {ProjectInput, VisitInput} from './oversight.fields.ts'
import {projects, remarksOf, visits, visitsOf} from './oversight.store.ts'
import {oversees, visitorsOf, visitSubject} from './oversight.ts'
import {dropRemark} from './remark.actions.ts'

/**
 * Adds a project to the plan of its fiscal year.
 * @returns its id @throws Refusal not-found, forbidden; conflict when the committee is closed
 */
export async function chooseProject(tx: Tx, committeeId: string, input: ProjectInput): Promise<string> {
  const committee = await editableCommittee(tx, committeeId)
  if (!oversees(committee)) throw notFound()
  return projects.add(tx, 'edit', {...input, committeeId, unitId: committee.unitId}, 'project-chosen')
}

/**
 * Locks a project for a change, and requires permission to edit it.
 * @throws Refusal not-found, forbidden; conflict when its committee is closed
 */
export async function editableProject(tx: Tx, id: string, version: number | null = null) {
  const row = await projects.lockForUpdate(tx, id, 'edit', null)
  if (row.removedOn !== null) throw notFound()
  await editableCommittee(tx, row.committeeId)
  if (version !== null) assertUnchanged(row, version)
  return row
}

export const projectCorrection = projects.correction({
  lock: editableProject,
  // Here `reason` is a column that says why the project was chosen, and not the reason for the correction.
  apply: (tx, row, input: ProjectInput) => projects.change(tx, row, input, 'project-changed'),
})

/** Records a visit to a project, with pictures. @throws Refusal invalid at `pictures` */
export async function recordVisit(
  tx: Tx,
  projectId: string,
  input: VisitInput,
  pictures: readonly Upload[],
): Promise<void> {
  const {committeeId, unitId} = await editableProject(tx, projectId)
  const id = await visits.add(tx, {...visitOf(input), projectId, committeeId, unitId}, 'visited')
  await addPictures(tx, {id, unitId}, pictures)
}

/** Corrects the record of a visit. New pictures are added to those it has. */
export async function changeVisit(
  tx: Tx,
  projectId: string,
  id: string,
  input: VisitInput & {version: number},
  pictures: readonly Upload[],
): Promise<void> {
  await editableProject(tx, projectId)
  const row = (await visitsOf(tx.db, tx.ability, [projectId])).find((visit) => visit.id === id)
  if (!row) throw notFound()
  assertUnchanged(row, input.version)
  await visits.change(tx, row, visitOf(input), 'visit-changed')
  await addPictures(tx, row, pictures)
}

const visitOf = ({visitedOn, observations, found, ...who}: VisitInput) => ({
  visitedOn,
  visitors: visitorsOf(who),
  observations,
  found,
})

async function addPictures(tx: Tx, {id, unitId}: {id: string; unitId: string}, pictures: readonly Upload[]) {
  for (const {name, bytes} of pictures)
    await storeFile(tx, {name, bytes, subject: visitSubject, subjectId: id, unitId, field: 'pictures'})
}

/**
 * Removes a project that was chosen by mistake.
 * @throws Refusal not-found; conflict: changed by somebody else, or it has visits or letters
 */
export const projectWithdrawal = projects.withdrawal({
  lock: editableProject,
  async apply(tx, row, {reason}: Reasoned) {
    const done = [...(await visitsOf(tx.db, tx.ability, [row.id])), ...(await lettersAndDraftsOf(tx.db, [row.id]))]
    if (done.length > 0) throw conflict('oversight.problem.workedOn')
    const {name, agency, fiscalYear} = row
    await projects.change(tx, row, {removedOn: tx.today}, 'project-removed', {
      before: {name, agency, fiscalYear},
      reason,
    })
  },
})

/**
 * Removes a picture or document from a visit. The audit trail keeps the file's name.
 * @throws Refusal not-found
 */
export async function removePicture(tx: Tx, projectId: string, visitId: string, fileId: string): Promise<void> {
  await editableProject(tx, projectId)
  const all = await visitsOf(tx.db, tx.ability, [projectId])
  if (!all.some(({id}) => id === visitId)) throw notFound()
  const files = await filesOfRecord(tx.db, visitSubject, visitId)
  if (!files.some(({id}) => id === fileId)) throw notFound()
  await removeFile(tx, fileId)
}

/** Removes a visit with its pictures and remarks. @throws Refusal not-found; conflict: a letter reports it */
export async function removeVisit(tx: Tx, projectId: string, id: string, reason: string): Promise<void> {
  await editableProject(tx, projectId)
  const visit = await visits.locked(tx, id, null, {projectId})
  if ((await lettersAndDraftsOf(tx.db, [projectId])).some(({visitId}) => visitId === id))
    throw conflict('oversight.problem.reported')
  for (const file of await filesOfRecord(tx.db, visitSubject, id)) await removeFile(tx, file.id, reason)
  for (const remark of await remarksOf(tx.db, projectId))
    if (remark.visitId === id) await dropRemark(tx, remark, visit.unitId)
  await visits.remove(tx, visit, 'visit-removed', {reason})
}

/** Removes the record of a letter with its answer. @throws Refusal not-found */
export async function removeLetter(tx: Tx, projectId: string, id: string, reason: string): Promise<void> {
  const {unitId} = await editableProject(tx, projectId)
  await letters.remove(tx, await letters.locked(tx, id, null, {projectId}), 'letter-removed', {unitId, reason})
  await removeFiles(tx, letterSubject, id, reason)
}
