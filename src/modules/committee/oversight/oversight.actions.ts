import {assertUnchanged, type Work} from '#core'
import {notFound} from '#lib'
import {storeFile} from '#services/files'
import type {Upload} from '#web'
import {committeeKept} from '../committee/committee.actions.ts'
import {projects, visits, visitsOf} from './oversight.store.ts'
import {oversees, type ProjectInput, type VisitInput, visitorsOf, visitSubject} from './oversight.ts'
import type {OversightProjectTable} from './tables.ts'

/**
 * Adds a project to the plan of its fiscal year.
 * @returns its id @throws Refusal not-found, forbidden; conflict when the committee is closed
 */
export async function chooseProject(
  work: Work,
  committeeId: string,
  {version: _, ...given}: ProjectInput,
): Promise<string> {
  const committee = await committeeKept(work, committeeId)
  if (!oversees(committee)) throw notFound()
  return projects.add(work, 'keep', {...given, committeeId, unitId: committee.unitId}, 'project-chosen')
}

/**
 * Locks a project for a change by whoever keeps it.
 * @throws Refusal not-found, forbidden; conflict when its committee is closed
 */
export async function projectKept(work: Work, id: string): Promise<OversightProjectTable> {
  const row = await projects.held(work, id, 'keep', null)
  if (row.removedOn !== null) throw notFound()
  await committeeKept(work, row.committeeId)
  return row
}

export async function changeProject(work: Work, id: string, {version, ...changes}: ProjectInput): Promise<void> {
  const row = await projectKept(work, id)
  assertUnchanged(row, version)
  await projects.change(work, row, changes, 'project-changed')
}

/** Records a visit to a project, with pictures. @throws Refusal invalid at `pictures` */
export async function recordVisit(
  work: Work,
  projectId: string,
  given: VisitInput,
  pictures: readonly Upload[],
): Promise<void> {
  const {committeeId, unitId} = await projectKept(work, projectId)
  const id = await visits.add(work, {...visitOf(given), projectId, committeeId, unitId}, 'visited')
  await addPictures(work, {id, unitId}, pictures)
}

/** Corrects the record of a visit. New pictures are added to those it has. */
export async function changeVisit(
  work: Work,
  projectId: string,
  id: string,
  given: VisitInput,
  pictures: readonly Upload[],
): Promise<void> {
  await projectKept(work, projectId)
  const row = (await visitsOf(work.db, work.ability, [projectId])).find((visit) => visit.id === id)
  if (!row) throw notFound()
  assertUnchanged(row, given.version)
  await visits.change(work, row, visitOf(given), 'visit-changed')
  await addPictures(work, row, pictures)
}

const visitOf = ({visitedOn, observations, found, ...who}: VisitInput) => ({
  visitedOn,
  visitors: visitorsOf(who),
  observations,
  found,
})

async function addPictures(work: Work, {id, unitId}: {id: string; unitId: string}, pictures: readonly Upload[]) {
  for (const {name, bytes} of pictures)
    await storeFile(work, {name, bytes, subject: visitSubject, subjectId: id, unitId, field: 'pictures'})
}
