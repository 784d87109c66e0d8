// Records acts that were done on paper before being entered in Mukda, with their actual date, document number, signer
// and scans.

import {canSome, hasRole, type Module} from '#core'
import {keepForComparison, requireComparison} from './comparison.actions.ts'
import {comparisonPanels, comparisonTasks} from './comparison.page.ts'
import {comparers, comparisonsPath, usualComparers} from './comparison.ts'
import {notePastDays} from './paper-record.actions.ts'
import {paperPanels} from './paper-record.panel.ts'
import {anyPaperOf, hasEntryInNameOf} from './paper-record.store.ts'
import {lateEntriesPath, ownEntriesPath} from './paper-record.ts'

export {requireNoneWaiting, typedOn} from './comparison.actions.ts'
export {comparisonPanels} from './comparison.page.ts'
export {
  assertPast,
  markFromPaper,
  noteLateEntry,
  noteSignature,
  recordAgain,
  removeScans,
  restoreMark,
  withdrawMarks,
  withdrawSignatures,
} from './paper-record.actions.ts'
export {paperFields, requiredScans, scanChoice, scanKinds, wrongScans} from './paper-record.fields.ts'
export {paperEntriesOf} from './paper-record.store.ts'
export type {ActedOn, Paper, PaperAct, PaperFacts, PaperRecordTable} from './paper-record.ts'
export {entryPath, paperAct, scansOf} from './paper-record.ts'
export {typingIn} from './signature.actions.ts'
export {offerSigners, type SignerNotes, signerNotes, signerWidget} from './signer.page.ts'
export {
  barOf,
  type Holder,
  identifySigner,
  isOwnMatter,
  isSamePerson,
  type Person,
  type Power,
  type Stake,
  type Typing,
} from './signer.ts'

export const fromPaper: Module = {
  name: 'from-paper',
  pages: {under: ['recorded-later'], read: async () => (await import('./paper-record.routes.ts')).paperRecordRoutes},
  abilities({actor, allow, provinces}) {
    allow('list', 'PaperRecord', {
      provinceId: {$in: provinces('chief-auditor', 'auditor', 'governor', 'head-of-office')},
    })
    // Only signed-in users get the permissions below, so that no API client learns that a complaint case exists.
    if (actor.kind !== 'account' || actor.token) return
    allow('inspect', 'PaperRecord', {provinceId: {$in: provinces('chief-auditor', 'auditor')}})
    allow('compare', 'PaperRecord', {provinceId: {$in: provinces(...comparers)}})
  },
  onPastDays: notePastDays,
  listeners: [requireComparison],
  middleware: keepForComparison,
  tasks: [{concerns: ({actor}) => actor.grants.length > 0, read: comparisonTasks}],
  async panels(deps, caller, record, lang) {
    if ((await anyPaperOf(deps.db, {id: record.id})).length === 0) return []
    return [...(await comparisonPanels(deps, caller, record, lang)), ...(await paperPanels(deps, caller, record, lang))]
  },
  nav: [
    {
      label: 'paperRecord.many',
      href: lateEntriesPath,
      group: 'office',
      order: 5,
      shows: (ability) => canSome(ability, 'list', 'PaperRecord'),
    },
    {
      label: 'paperRecord.mine.many',
      href: ownEntriesPath,
      group: 'office',
      order: 5,
      isEmptyInbox: async (db, {actor}) => !(await hasEntryInNameOf(db, actor)),
      shows: (ability) => canSome(ability, 'decide', 'DecisionStep'),
    },
    {
      label: 'paperComparison.many',
      href: comparisonsPath,
      group: 'office',
      order: 5,
      hidden: 'when-empty',
      shows: (_, actor) => hasRole(actor, ...usualComparers),
    },
  ],
}
