// Records actions, such as signing or approving, that were done on paper and entered in Mukda later. Each entry has the
// actual date, document number, signer and scans.

import {canSome, hasRole, type Module} from '#core'
import {scanVerificationGuardListener, secondPersonComparisonMiddleware} from './comparison.actions.ts'
import {comparisonPanels, listScanComparisonTasks} from './comparison.page.ts'
import {listStalledComparisons} from './comparison.store.ts'
import {scanComparisonsPath, scanVerifierRoles, usualScanVerifierRoles} from './comparison.ts'
import {recordBackdatedEntries} from './paper-record.actions.ts'
import {loadPaperEntryPanels} from './paper-record.panel.ts'
import {findAnyPaperEntry, hasEntrySignedBy} from './paper-record.store.ts'
import {entriesSignedByMePath, lateEntriesPath} from './paper-record.ts'

export {assertNoPendingComparison, getFormEntryDate} from './comparison.actions.ts'
export {comparisonPanels} from './comparison.page.ts'
export {
  assertActionDateNotInFuture,
  logBackdatedActionForAuditors,
  recordActionDoneOnPaper,
  recordSignatureWithoutPageNotice,
  removeScans,
  replacePaperEntry,
  restoreLatestPaperEntry,
  withdrawPaperEntries,
  withdrawSignatures,
} from './paper-record.actions.ts'
export {
  buildScanOptions,
  commonPaperRecordFields,
  mistakenlyAttachedScansField,
  requiredScansField,
  scanFileExtensions,
} from './paper-record.fields.ts'
export {listPaperEntries} from './paper-record.store.ts'
export type {
  PaperActionHandler,
  PaperDocumentDetails,
  PaperEntryTarget,
  PaperRecordTable,
  ScannedPaper,
} from './paper-record.ts'
export {loadPaperActionHandler, paperEntryPath, parseScanIds} from './paper-record.ts'
export {buildSignerCheckContext} from './signature.actions.ts'
export {createSignerSuggestions, loadSignerNotes, type SignerNotes, signerWidget} from './signer.page.ts'
export {
  type AuthorisedSigner,
  type DocumentInterestedParties,
  findSignerConflict,
  hasInterestInDocument,
  identifySigner,
  isSamePerson,
  type PersonIdentity,
  type SignerCheckContext,
  type SigningPolicy,
} from './signer.ts'

export const fromPaper: Module = {
  name: 'from-paper',
  pages: {under: ['recorded-later'], read: async () => (await import('./paper-record.routes.ts')).paperRecordRoutes},
  abilities({actor, allow, provinces}) {
    allow('list', 'PaperRecord', {
      provinceId: {$in: provinces('chief-auditor', 'auditor', 'governor', 'head-of-office')},
    })
    // API tokens do not get `inspect` or `compare`. These permissions cover entries about secret records, and could
    // reveal that a complaint case exists.
    if (actor.kind !== 'account' || actor.token) return
    allow('inspect', 'PaperRecord', {provinceId: {$in: provinces('chief-auditor', 'auditor')}})
    allow('compare', 'PaperRecord', {provinceId: {$in: provinces(...scanVerifierRoles)}})
  },
  onPastDays: recordBackdatedEntries,
  listeners: [scanVerificationGuardListener],
  middleware: secondPersonComparisonMiddleware,
  tasks: [{concerns: ({actor}) => actor.grants.length > 0, read: listScanComparisonTasks}],
  stalledRequests: listStalledComparisons,
  async panels(deps, caller, record, lang) {
    if ((await findAnyPaperEntry(deps.db, {id: record.id})).length === 0) return []
    return [
      ...(await comparisonPanels(deps, caller, record, lang)),
      ...(await loadPaperEntryPanels(deps, caller, record, lang)),
    ]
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
      href: entriesSignedByMePath,
      group: 'office',
      order: 5,
      isEmptyInbox: async (db, {actor}) => !(await hasEntrySignedBy(db, actor)),
      shows: (ability) => canSome(ability, 'decide', 'DecisionStep'),
    },
    {
      label: 'paperComparison.many',
      href: scanComparisonsPath,
      group: 'office',
      order: 5,
      hidden: 'when-empty',
      shows: (_, actor) => hasRole(actor, ...usualScanVerifierRoles),
    },
  ],
}
