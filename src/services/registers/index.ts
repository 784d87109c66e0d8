// Document number registers, shared by all modules that issue documents or record the document numbers of other
// offices.

import {canSome, type Module} from '#core'
import {formatYear} from '#thai'
import {abilities} from './abilities.ts'
import {registerEntryDates} from './register.invariants.ts'
import {listRegistersByIds, visibleRegisterIds} from './register.store.ts'
import {registerPath} from './register.ts'

export {
  issueRegisterNumber,
  type NumberedDocument,
  type RegisterNumberRequest,
  recordExternalDocumentNumber,
  releaseExternalDocumentNumber,
} from './number.actions.ts'
export {listUnusedRegisters, setInitialRegisterNumber} from './opening.actions.ts'
export {nextOrderNumber, provinceName} from './register.store.ts'
export {
  announcementRegisterCode,
  certificateRegisterCode,
  documentYearRange,
  formatDocumentNumber,
  letterRegisterCode,
  orderRegisterCode,
  parseDocumentNumber,
  registersPath,
  registerYear,
} from './register.ts'
export {
  buildEnteredNumberWarnings,
  buildNumberGapWarnings,
  recordEnteredOrderNumber,
  validateEnteredDocumentNumber,
} from './typed-number.ts'

export const registers: Module = {
  name: 'registers',
  abilities,
  invariants: [registerEntryDates],
  pages: {under: ['registers'], read: async () => (await import('./register.routes.ts')).registerRoutes},
  lists: async () => [
    (await import('./register.list.ts')).registerList,
    (await import('./number.list.ts')).registerNumberList,
  ],
  search: {hears: ['Register'], sources: async () => (await import('./search.store.ts')).registerSearchSources},
  records: {
    Register: {
      label: 'register.one',
      readable: (db, ability) => (canSome(ability, 'read', 'Register') ? visibleRegisterIds(db, ability) : null),
      href: registerPath,
      names: async (db, ids, lang) =>
        new Map(
          (await listRegistersByIds(db, ids)).map(({id, nameTh, nameEn, year}) => [
            id,
            `${lang === 'th' ? nameTh : nameEn} ${formatYear(year, lang, 'long')}`,
          ]),
        ),
      // An entry's `label` is the subject of the numbered document, so it is hidden in the register's history. The
      // register's page shows it only to users who may read that document.
      fields: () => (field) => field !== 'label',
    },
  },
}
