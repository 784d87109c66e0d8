// Acts that were done on paper before anybody typed them: their true day, number, signer and scans.
import {canSome, type Module} from '#core'
import {lazy} from '#lib'
import {notePastDays} from './paper-record.actions.ts'
import {lateEntriesPath} from './paper-record.ts'

export {assertPast, markFromPaper, noteLateEntry, removeScans, withdrawMarks} from './paper-record.actions.ts'
export {paperFields, requiredScans, scanChoice, scanKinds, slipReason, wrongScans} from './paper-record.fields.ts'
export {paperEntriesOf} from './paper-record.store.ts'
export type {ActedOn, Paper, PaperAct, PaperFacts, PaperRecordTable} from './paper-record.ts'
export {scansOf} from './paper-record.ts'

export const fromPaper: Module = {
  name: 'from-paper',
  pages: {under: ['recorded-later'], read: async () => (await import('./paper-record.routes.ts')).paperRecordRoutes},
  abilities({actor, allow, provinces}) {
    allow('list', 'PaperRecord', {
      provinceId: {$in: provinces('chief-auditor', 'auditor', 'governor', 'head-of-office')},
    })
    // no program learns of a docket
    if (actor.kind === 'account' && !actor.token)
      allow('inspect', 'PaperRecord', {provinceId: {$in: provinces('chief-auditor', 'auditor')}})
  },
  onPastDays: notePastDays,
  panels: lazy(async () => (await import('./paper-record.panel.ts')).paperPanels),
  nav: [
    {
      label: 'paperRecord.many',
      href: lateEntriesPath,
      group: 'office',
      order: 5,
      shows: (ability) => canSome(ability, 'list', 'PaperRecord'),
    },
  ],
}
