// Complaints against officials, and discipline.
import type {Slice} from '../platform/slice.ts'
import {abilities} from './abilities.ts'
import {docketRecords} from './docket/docket.store.ts'
import {disciplineMatter} from './docket/docket.ts'
import {judgedDockets} from './judged/judged.ts'
import {integrityTies} from './ties.ts'

export const integrity: Slice = {
  name: 'integrity',
  abilities,
  ties: integrityTies,
  pages: {under: ['integrity'], read: async () => (await import('./routes.ts')).routes},
  records: {...docketRecords},
  judged: judgedDockets,
  papers: {[disciplineMatter]: async () => (await import('./step/proposal.ts')).proposedStep},
  sends: async () => [(await import('./step/paper.ts')).stepPaper],
}
