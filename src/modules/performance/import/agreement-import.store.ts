import {type Reader, withEvents} from '#core'
import {agreementSubject} from '../agreement/agreement.ts'
import type {AgreementImportTable} from '../tables.ts'

export const imports = withEvents('agreementImport', {
  subject: agreementSubject,
  of: 'agreementId',
  event: 'performance.agreement-import',
  as: {fileName: 'file'},
  // the event's type, and rows whose effect has events of its own
  unlogged: ['what', 'content', 'state'],
})

/** A workbook of an agreement that the reader may see. */
export const importOf = (db: Reader, agreementId: string, id: string): Promise<AgreementImportTable | undefined> =>
  db
    .selectFrom('agreementImport')
    .selectAll()
    .where('id', '=', id)
    .where('agreementId', '=', agreementId)
    .executeTakeFirst()
