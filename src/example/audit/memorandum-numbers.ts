// Assigns document numbers to the example memoranda that the audit unit submitted to the governor.
import type {Deps} from '#core'
import {attachSignedOriginal} from '#services/documents'
import {runAsAccount} from '../acting.ts'

const matters = [
  'audit-charter',
  'long-term-audit-plan',
  'annual-audit-plan',
  'engagement-report',
  'annual-audit-report',
  'quality-assessment',
]

/**
 * The first document number for demo memoranda. It is higher than the numbers of the audit unit's other demo letters.
 */
const firstNumber = 5001

/** Numbers the last edition of each archived memorandum, and dates it on the day of its proposal. */
export const assignDemoMemorandumNumbers = (deps: Deps): Promise<void> =>
  runAsAccount(deps, 'chief-auditor', async (tx) => {
    const requests = await tx.db
      .selectFrom('decision')
      .select(['matter', 'subject', 'subjectId', 'unitId', 'proposedOn'])
      .where('matter', 'in', matters)
      .where('state', 'in', ['approved', 'noted', 'ordered'])
      .where('subjectId', 'in', tx.db.selectFrom('issuedPaper').select('subjectId').where('kind', 'in', matters))
      .orderBy('proposedOn')
      .orderBy('id')
      .execute()
    const latest = requests.filter(
      (request) => request === requests.findLast(({subjectId}) => subjectId === request.subjectId),
    )
    for (const [at, {matter, proposedOn, ...record}] of latest.entries()) {
      const numbered = {letter: `มห 0017.6/${firstNumber + at}`, signedOn: proposedOn}
      await attachSignedOriginal(tx, deps, {kind: matter, subjectId: record.subjectId, record}, {numbered})
    }
  })
