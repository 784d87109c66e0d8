import type {Reasoned, Tx} from '#core'
import {conflict, notFound} from '#lib'
import {filesOfRecord, removeFile} from '#services/files'
import {removeFiles} from '../assignment/assignment.actions.ts'
import {letterSubject} from '../assignment/assignment.ts'
import {letters, lettersOf} from './letter.store.ts'
import {editableProject} from './oversight.actions.ts'
import {projects, visits, visitsOf} from './oversight.store.ts'
import {visitSubject} from './oversight.ts'
import {dropRemark} from './remark.actions.ts'
import {remarksOf} from './remark.store.ts'

/**
 * Removes a project that was chosen by mistake.
 * @throws Refusal not-found; conflict: changed by somebody else, or it has visits or letters
 */
export const projectWithdrawal = projects.withdrawal({
  lock: editableProject,
  async apply(tx, row, {reason}: Reasoned) {
    const done = [...(await visitsOf(tx.db, tx.ability, [row.id])), ...(await lettersOf(tx.db, [row.id]))]
    if (done.length > 0) throw conflict('oversight.problem.workedOn')
    const {name, agency, fiscalYear} = row
    await projects.change(tx, row, {removedOn: tx.today}, 'project-removed', {
      before: {name, agency, fiscalYear},
      reason,
    })
  },
})

/** Removes a picture or paper of a visit. The trail keeps its name. @throws Refusal not-found */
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
  if ((await lettersOf(tx.db, [projectId])).some(({visitId}) => visitId === id))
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
