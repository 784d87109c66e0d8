import {type Reader, withEvents} from '#core'
import {agreementSubject} from '../agreement/agreement.ts'
import type {AgreementImportTable} from '../tables.ts'

export const agreementImports = withEvents('agreementImport', {
  subject: agreementSubject,
  of: 'agreementId',
  event: 'performance.agreement-import',
  as: {fileName: 'file'},
  // These columns are not logged. The event's type shows the status, and the imported rows have their own events.
  unlogged: ['what', 'content', 'state'],
})

/** Finds an import of an agreement. The caller must have checked that the user may see the agreement. */
export const findAgreementImport = (
  db: Reader,
  agreementId: string,
  id: string,
): Promise<AgreementImportTable | undefined> =>
  db
    .selectFrom('agreementImport')
    .selectAll()
    .where('id', '=', id)
    .where('agreementId', '=', agreementId)
    .executeTakeFirst()
