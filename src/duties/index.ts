// The office's standing duties: one pattern for the items of a year, with ethics, openness and PMQA built on it.
import type {Slice} from '../platform/slice.ts'
import {dutyRecords} from './duty.store.ts'

export {dutyById, dutyOfYear, insiders} from './duty.store.ts'
export {type DutyKind, dutiesAddress, dutyAddress, dutySubject} from './duty.ts'

export const duties: Slice = {
  name: 'duties',
  pages: {under: ['duties'], read: async () => (await import('./routes.ts')).routes},
  records: {...dutyRecords},
}
