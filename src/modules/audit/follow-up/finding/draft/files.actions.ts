// Files of a finding: evidence, or the letter by which it was reported.

import type {Tx} from '#core'
import {conflict, notFound, orNotFound} from '#lib'
import {filesOfRecord, removeFile, storeFile} from '#services/files'
import type {Upload} from '#web'
import {engagementFor} from '../../../fieldwork/engagement/engagement.actions.ts'
import {requireTeam} from '../../../fieldwork/team/team.ts'
import {requireUnbarred} from '../bars.ts'
import {inspectedFinding} from '../finding.store.ts'

/** @throws Refusal not-found, forbidden; conflict: over; invalid at `file`: too large, or not an accepted type */
export async function attachToFinding(tx: Tx, id: string, {name, bytes}: Upload): Promise<void> {
  const row = await attachable(tx, id)
  await storeFile(tx, {name, bytes, subject: 'Finding', subjectId: id, unitId: row.unitId})
}

/** Only while the finding is a draft: files that were issued with it stay. */
export async function removeFromFinding(tx: Tx, id: string, fileId: string): Promise<void> {
  const row = await attachable(tx, id)
  if (row.state !== 'draft') throw conflict('finding.problem.notADraft')
  const files = await filesOfRecord(tx.db, 'Finding', id)
  if (!files.some((file) => file.id === fileId)) throw notFound()
  await removeFile(tx, fileId)
}

async function attachable(tx: Tx, id: string) {
  const row = orNotFound(await inspectedFinding(tx.db, tx.ability, id))
  tx.require('draft', 'Finding', row)
  await requireUnbarred(tx, row)
  if (row.state === 'closed' || row.state === 'withdrawn') throw conflict('finding.problem.over')
  if (row.engagementId !== null) await requireTeam(tx, await engagementFor(tx, row.engagementId, 'work', null))
  return row
}
