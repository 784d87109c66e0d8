// The findings that hang on the rows of a matrix.

import type {Work} from '#core'
import {invalid, invalidField, notFound} from '#lib'
import {findingsInFile} from '../engagement/engagement-file.store.ts'
import {addFinding} from '../finding/draft/draft.actions.ts'
import {matrixFor} from './matrix.actions.ts'
import {links, linksWhere, matrixOf, rows} from './matrix.store.ts'

type Link = {rowId: string; findingId: string}

/** @throws Refusal invalid: not of this engagement, withdrawn, or it hangs there already */
export async function linkFinding(work: Work, engagementId: string, {rowId, findingId}: Link): Promise<void> {
  const {unitId} = await matrixFor(work, engagementId)
  const row = (await matrixOf(work.db, engagementId)).find(({id}) => id === rowId)
  const findings = await findingsInFile(work.db, engagementId)
  const known = findings.some(({id, state}) => id === findingId && state !== 'withdrawn')
  const unknown = [...(row ? [] : ['rowId']), ...(known ? [] : ['findingId'])]
  if (!row || !known) throw invalid(unknown.map((field) => ({field, message: {key: 'form.choiceUnknown'}})))
  if (row.findingIds.includes(findingId)) throw invalidField('findingId', 'matrix.problem.linkedAlready')
  await links.add(work, {engagementId, rowId, findingId}, 'finding-linked', {unitId, after: {matrixRisk: row.risk}})
}

export async function unlinkFinding(work: Work, engagementId: string, {rowId, findingId}: Link): Promise<void> {
  const {unitId} = await matrixFor(work, engagementId)
  const row = await rows.locked(work, rowId, null, {engagementId})
  const link = (await linksWhere(work.db, {rowId})).find((each) => each.findingId === findingId)
  if (!link) throw notFound()
  await links.remove(work, link, 'finding-unlinked', {unitId, before: {matrixRisk: row.risk}})
}

/**
 * Drafts a finding that begins with what the row says: the control is what should be, the result what was found, the
 * risk what may follow. @returns its id @throws Refusal as `addFinding`
 */
export async function draftFromRow(
  work: Work,
  engagementId: string,
  rowId: string,
  given: {title: string; severity: string},
): Promise<string> {
  const {agencyId} = await matrixFor(work, engagementId)
  const row = await rows.locked(work, rowId, null, {engagementId})
  const findingId = await addFinding(work, engagementId, {
    ...given,
    agencyId,
    criteria: row.control,
    conditionFound: row.result === null ? null : row.resultNote,
    effect: row.risk,
    owner: row.controlOwner,
    seriousNotedOn: null,
    dueOn: null,
    papers: [],
    version: 0,
  })
  await linkFinding(work, engagementId, {rowId, findingId})
  return findingId
}
