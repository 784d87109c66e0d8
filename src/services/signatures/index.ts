// Signatures: who may sign, the record of each signature, and the forms that correct and withdraw it.

import {hasRole, type Module} from '#core'
import {scanVerificationGuardListener, secondPersonComparisonMiddleware} from './comparison/comparison.actions.ts'
import {comparisonPanels, listScanComparisonTasks} from './comparison/comparison.page.ts'
import {listStalledComparisons} from './comparison/comparison.store.ts'
import {scanComparisonsPath, scanVerifierRoles, usualScanVerifierRoles} from './comparison/comparison.ts'
import {loadPaperEntryPanels} from './signature.panel.ts'
import {findAnyPaperEntry} from './signature.store.ts'

export {assertNoPendingComparison, getFormEntryDate} from './comparison/comparison.actions.ts'
export {comparisonPanels} from './comparison/comparison.page.ts'
export {selectPaperComparisons} from './comparison/comparison.store.ts'
export {replaceScanIds, saveCorrection} from './correction.actions.ts'
export {loadSignatureLines, signRecordOnScreen} from './record-signature.ts'
export {
  assertActionDateNotInFuture,
  recordSignature,
  removeScans,
  replacePaperEntry,
  restoreLatestPaperEntry,
  withdrawPaperEntries,
  withdrawSignatures,
} from './signature.actions.ts'
export {
  buildScanOptions,
  commonPaperRecordFields,
  mistakenlyAttachedScansField,
  requiredScansField,
  scanFileExtensions,
  signedPaperFieldOptions,
  signerChangesField,
} from './signature.fields.ts'
export {formatSignerNote, loadSignerNotes, type SignerNotes} from './signature.panel.ts'
export {addSignatureForm} from './signature.routes.ts'
export {
  buildSignature,
  deleteSignature,
  insertSignature,
  listPaperEntries,
  listPaperSignatures,
  listWithdrawnScanIds,
  selectPaperSignatures,
  signatureById,
  stampRecording,
  updateSignature,
} from './signature.store.ts'
export {
  buildSignatureEvent,
  findSignatureHandler,
  loadPaperEntryLabel,
  loadSignatureHandler,
  type PaperEntryTarget,
  parseScanIds,
  type ScannedPaper,
  type SignatureHandler,
  signaturePath,
} from './signature.ts'
export type {SignatureEditor, SignatureInput} from './signature-editor.ts'
export {
  buildNoAuthorityMessage,
  buildSigningPolicyForOffices,
  type DocumentInterestedParties,
  hasInterestInDocument,
  identifySigner,
  isSamePerson,
  loadUnitHeadSigningPolicy,
  type PersonIdentity,
  type SignerCheckContext,
  type SigningPolicy,
} from './signer/policy.ts'
export {
  buildSignatureBlockLines,
  describeUnlistedSigner,
  findUnitRecordKind,
  formatOfficePosition,
  formatSignerNameLine,
  loadOfficeNames,
  readStatedCapacity,
  type SignatureBlockUnitNames,
  type StatedSigner,
} from './signer/signature-block.ts'
export {
  buildCapacityWidgets,
  buildSignerWidget,
  createSignerWidgets,
  optionalSignerField,
  signerCapacityFields,
  signerField,
  signerWidget,
  validateSignerPost,
} from './signer/signer.field.ts'
export {findPeopleNamedInText} from './signer/signer.store.ts'
export {
  findOfficeHolderOn,
  listSigners,
  type OfficeHolder,
  type OfficeHolderQuery,
  type Signer,
  type SignerDeps,
  type SignerQuery,
} from './signer/signers.ts'
export {
  findSigningAuthority,
  type SignableMatter,
  type SigningAuthority,
  type SigningCapacity,
} from './signer/signing-authority.ts'
export type {ClosingBalance, DatedSignature, PaperDocumentDetails, SignatureTable} from './tables.ts'
export {buildSignerCheckContext, pickBlock, toSignerColumns} from './verification.actions.ts'

export const signatures: Module = {
  name: 'signatures',
  pages: {
    under: ['recorded-later', 'signatures'],
    read: async () => (await import('./signature.routes.ts')).signatureRoutes,
  },
  lists: async () => [(await import('./comparison/comparison.list.ts')).comparisonList],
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
      label: 'paperComparison.many',
      href: scanComparisonsPath,
      group: 'office',
      order: 5,
      hidden: 'when-empty',
      shows: (_, actor) => hasRole(actor, ...usualScanVerifierRoles),
    },
  ],
}
