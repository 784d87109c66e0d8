import {entity, type Reader} from '#core'
import {evidenceSubject} from './evidence.ts'
import type {StandardEvidenceTable} from './tables.ts'

/** With its files and history, for the unit and for its assessors. */
export const evidence = entity('standardEvidence', {
  subject: evidenceSubject,
  event: 'quality.evidence',
  historyReadBy: 'inspect',
  name: 'standard',
  page: {label: 'quality.record.evidence', messages: 'readiness'},
  known: ['standard'],
  // the event of a withdrawal has its reason, and who did it
  unlogged: ['withdrawnReason', 'withdrawnByName'],
})

/** The evidence of an audit unit, newest first. */
export const evidenceOf = (db: Reader, unitId: string): Promise<StandardEvidenceTable[]> =>
  db.selectFrom('standardEvidence').selectAll().where('unitId', '=', unitId).orderBy('id', 'desc').execute()
