import {assertUnchanged, type Tx} from '#core'
import {notFound} from '#lib'
import {storeFile} from '#services/files'
import type {Upload} from '#web'
import {editableCommittee} from '../committee/committee.actions.ts'
import type {ProjectInput, VisitInput} from './oversight.fields.ts'
import {projects, visits, visitsOf} from './oversight.store.ts'
import {oversees, visitorsOf, visitSubject} from './oversight.ts'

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
 * Locks a project for a change by whoever keeps it.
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
  // its `reason` is a column: why the project was chosen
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
