// The findings that hang on the rows of a matrix.

import type {Tx} from '#core'
import {invalid, invalidField, notFound} from '#lib'
import {addFinding} from '../../follow-up/finding/draft/draft.actions.ts'
import {findingsInFile} from '../engagement/engagement-file.store.ts'
import {matrixFor} from './matrix.actions.ts'
import {links, linksWhere, matrixOf, rows} from './matrix.store.ts'

type Link = {rowId: string; findingId: string}

/** @throws Refusal invalid: not of this engagement, withdrawn, or it hangs there already */
export async function linkFinding(tx: Tx, engagementId: string, {rowId, findingId}: Link): Promise<void> {
  const {unitId} = await matrixFor(tx, engagementId)
  const row = (await matrixOf(tx.db, engagementId)).find(({id}) => id === rowId)
  const findings = await findingsInFile(tx.db, engagementId)
  const known = findings.some(({id, state}) => id === findingId && state !== 'withdrawn')
  const unknown = [...(row ? [] : ['rowId']), ...(known ? [] : ['findingId'])]
  if (!row || !known) throw invalid(unknown.map((field) => ({field, message: {key: 'form.choiceUnknown'}})))
  if (row.findingIds.includes(findingId)) throw invalidField('findingId', 'matrix.problem.linkedAlready')
  await links.add(tx, {engagementId, rowId, findingId}, 'finding-linked', {unitId, after: {matrixRisk: row.risk}})
}

export async function unlinkFinding(tx: Tx, engagementId: string, {rowId, findingId}: Link): Promise<void> {
  const {unitId} = await matrixFor(tx, engagementId)
  const row = await rows.locked(tx, rowId, null, {engagementId})
  const link = (await linksWhere(tx.db, {rowId})).find((each) => each.findingId === findingId)
  if (!link) throw notFound()
  await links.remove(tx, link, 'finding-unlinked', {unitId, before: {matrixRisk: row.risk}})
}

/**
 * Drafts a finding that begins with what the row says: the control is what should be, the result what was found, the
 * risk what may follow. @returns its id @throws Refusal as `addFinding`
 */
export async function draftFromRow(
  tx: Tx,
  engagementId: string,
  rowId: string,
  input: {title: string; severity: string},
): Promise<string> {
  const {agencyId} = await matrixFor(tx, engagementId)
  const row = await rows.locked(tx, rowId, null, {engagementId})
  const findingId = await addFinding(tx, engagementId, {
    ...input,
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
  await linkFinding(tx, engagementId, {rowId, findingId})
  return findingId
}
