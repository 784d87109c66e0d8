import {type Reader, withEvents} from '#core'
import type {AgreementChangeTable} from '../tables.ts'
import {agreementSubject} from './agreement.ts'

export const agreementChanges = withEvents('agreementChange', {
  subject: agreementSubject,
  of: 'agreementId',
  event: 'performance.agreement',
  as: {signedOn: 'day'},
  // These columns are left out of audit events because they would be redundant. The same information is in each event's
  // type and reason, in the approval request, and in the events logged while drafting the change.
  unlogged: ['state', 'reason', 'decisionId', 'newEdition', 'oldEdition'],
})

/** Every change of an agreement, the latest first. */
export const listAgreementChanges = (db: Reader, agreementId: string): Promise<AgreementChangeTable[]> =>
  db.selectFrom('agreementChange').selectAll().where('agreementId', '=', agreementId).orderBy('id', 'desc').execute()

export const openAgreementChangeStates = ['draft', 'proposed', 'half-signed'] as const

/** The change that is being drafted or signed, if there is one. */
export const findOpenAgreementChange = (db: Reader, agreementId: string): Promise<AgreementChangeTable | undefined> =>
  db
    .selectFrom('agreementChange')
    .selectAll()
    .where('agreementId', '=', agreementId)
    .where('state', 'in', openAgreementChangeStates)
    .executeTakeFirst()
