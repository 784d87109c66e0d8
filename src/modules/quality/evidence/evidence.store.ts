import {entity, type Reader} from '#core'
import {evidenceSubject} from './evidence.ts'
import type {StandardEvidenceTable} from './tables.ts'

/** The entity for manually added evidence. The audit unit and its assessors can read its attachments and history. */
export const standardEvidence = entity('standardEvidence', {
  subject: evidenceSubject,
  event: 'quality.evidence',
  historyReadBy: 'inspect',
  name: 'standard',
  page: {label: 'quality.record.evidence', messages: 'readiness'},
  known: ['standard'],
  // A withdrawal event already records the reason and the user.
  unlogged: ['withdrawnReason', 'withdrawnByName'],
})

/** The evidence of an audit unit, newest first. */
export const listStandardEvidence = (db: Reader, unitId: string): Promise<StandardEvidenceTable[]> =>
  db.selectFrom('standardEvidence').selectAll().where('unitId', '=', unitId).orderBy('id', 'desc').execute()
