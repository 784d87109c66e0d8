// Describes the signed original of an archived document to the form that records and corrects a signature.

import type {Caller, Deps, Tx} from '#core'
import {invalidField, type Message, newId, orNotFound, type Problem, Refusal, readJson} from '#lib'
import {
  type SignatureEditor,
  type SignatureHandler,
  type SignatureInput,
  type SignatureTable,
  signaturePath,
  signedPaperFieldOptions,
} from '#services/signatures'

import {field, type Input, parseQueryParams, type Upload, withQuery} from '#web'
import {buildFieldError} from '#web/fields'
import {chooseDocumentSigner, recordSignerChoice} from '../draft/draft.actions.ts'
import {isSameSignature, recordedSignerId} from '../draft/signing.ts'
import {findLastEdition, issuedDocumentById, signedCopyKind} from '../issued.store.ts'
import {hashDocumentText} from '../layout/same-content.ts'
import {signedCopiesPath} from '../paths.ts'
import {periodQuery} from '../period.ts'
import {parseDocumentHtml} from '../sheet-html.ts'
import {listEditableDocuments} from '../wording/editable.ts'
import {endCustomWording} from '../wording/wording.actions.ts'
import {
  buildEditionSignature,
  readArchivedSignature,
  replaceArchivedSignature,
  toPrintedSignerColumns,
} from './archived-signature.ts'
import {signedCopyLabel} from './copies.page.ts'
import {loadEditionSignature, saveSignedOriginal} from './original.actions.ts'
import {
  documentSignedAct,
  findSignedOriginal,
  insertSignedCopy,
  listSignedCopies,
  secondLetterSignedAct,
} from './original.store.ts'
import {listDuplicateRegistryNumberQuestions, listPrintedDateMismatchWarnings} from './original.ts'
import {buildDocumentSignerWidget, listAbsenceQuestions, proposeDocumentSigner} from './signed-document-part.ts'
import {
  buildPaperSigningPolicy,
  loadSignedPaper,
  loadSignedPaperTitle,
  type SignedPaper,
  type SignedPaperAddress,
} from './signed-paper.ts'

const ownFields = {
  secondLetter: field.text(120, {
    label: 'original.field.secondLetter',
    help: 'original.help.secondLetter',
    optional: true,
  }),
  secondScan: field.file({
    ...signedPaperFieldOptions.scan,
    label: 'original.field.secondScan',
    help: 'paperRecord.help.scan',
    optional: true,
  }),
  closingOn: field.date({label: 'original.field.closingOn', help: 'original.help.closingOn', optional: true}),
  closingCount: field.integer(0, 1_000_000, {label: 'original.field.closingCount', optional: true}),
  closingAmount: field.money({zero: true}, {label: 'original.field.closingAmount', optional: true}),
  period: field.text(120, {label: 'original.field.period', optional: true}),
}
const balanceNames = ['closingOn', 'closingCount', 'closingAmount'] as const

type OriginalInput = SignatureInput & Partial<Input<typeof ownFields>>

const problemIf = (condition: unknown, name: string, key: string): Problem[] =>
  condition ? [buildFieldError(name, key)] : []

function validateOriginal(paper: SignedPaper, input: Partial<OriginalInput>): Problem[] {
  const {checkText, printed, recordNumber, day, row} = paper
  const {paperNumber, secondLetter, doneOn, scans = [], signerChanges} = input
  const hasBalance = balanceNames.some((each) => (input[each] ?? null) !== null)
  const newNote = (signerChanges !== paper.original?.signerChanges && signerChanges) || ''
  const lacksNumber = recordNumber && !paperNumber && !printed.letter
  return [
    ...(checkText?.(newNote) ?? []).map((message) => ({field: 'signerChanges', message})),
    ...balanceNames.flatMap((each) =>
      problemIf(hasBalance && input[each] === null, each, 'original.problem.partialBalance'),
    ),
    ...problemIf((paperNumber || secondLetter || paper.isCopy) && doneOn === null, 'doneOn', 'form.required'),
    ...problemIf(lacksNumber && secondLetter, 'paperNumber', 'form.required'),
    ...problemIf(lacksNumber && doneOn && doneOn !== day, 'paperNumber', 'original.problem.dateNeedsNumber'),
    ...problemIf(!row && paperNumber === null && scans.length === 0, 'scans', 'original.problem.emptyCopy'),
  ]
}

async function listOriginalQuestions({db}: Deps, paper: SignedPaper, input: OriginalInput): Promise<Message[]> {
  const {row, isCopy, original, printed, signing} = paper
  const {paperNumber, secondLetter, doneOn} = input
  const day = doneOn ?? paper.day
  const signers = (day && (await signing?.listSignersOn(day))) || []
  const isSecondNew = secondLetter && secondLetter !== printed.secondLetter
  const isFirstNew = paperNumber !== (original?.letter ?? printed.letter)
  const isRepeated = isSecondNew && secondLetter === paperNumber
  return [
    ...(isRepeated ? [{key: 'original.question.duplicate', values: {letter: secondLetter}}] : []),
    ...(await listDuplicateRegistryNumberQuestions(db, isSecondNew && !isRepeated ? secondLetter : null, day, paper)),
    ...(await listDuplicateRegistryNumberQuestions(db, isFirstNew ? paperNumber : null, day, paper)),
    ...(row && !isCopy && doneOn !== paper.day ? listPrintedDateMismatchWarnings(row, doneOn) : []),
    ...listAbsenceQuestions(
      signers.find(({id}) => id === input.signer),
      signers,
    ),
  ]
}

const formFieldNames: Record<string, string> = {letter: 'paperNumber', signedOn: 'doneOn'}

/** A record reports a wrong number or date under the name by which it got that value. */
function moveProblemsToForm(error: unknown): never {
  if (!(error instanceof Refusal) || error.problems.length === 0) throw error
  const problems = error.problems.map((each) => ({...each, field: formFieldNames[each.field] ?? each.field}))
  throw new Refusal(error.kind, error.reason, problems, error.detail)
}

/** Has the record store a changed number or date. It archives a further edition, drawn from today's facts. */
async function saveNumberInRecord(tx: Tx, deps: Deps, paper: SignedPaper, input: OriginalInput): Promise<void> {
  const {kind, subjectId, row, printed, recordNumber} = paper
  const letter = input.paperNumber ?? printed.letter
  const secondLetter = input.secondLetter ?? printed.secondLetter
  const signedOn = input.doneOn ?? paper.day
  const isChanged = signedOn !== paper.day || letter !== printed.letter || secondLetter !== printed.secondLetter
  if (!recordNumber || !row || !letter || !signedOn || !isChanged) return
  // The signer has been checked, so the archive must not ask about the signature that is about to be replaced.
  const asking = paper.signing ? {...tx, ask: undefined} : tx
  await recordNumber(asking, deps, subjectId, {letter, signedOn, ...(secondLetter && {secondLetter})}).catch(
    moveProblemsToForm,
  )
  const hashOf = ({sheet}: {sheet: string}) => hashDocumentText(parseDocumentHtml(sheet))
  if (hashOf(row) !== hashOf(orNotFound(await findLastEdition(tx.db, kind, subjectId))))
    tx.ask?.({key: 'original.question.changedSincePrinting'})
}

/** Returns the new value of a scan: the upload, null if the scan is removed, or undefined if it stays. */
const readScanChange = (
  upload: Upload | null | undefined,
  fileId: string | null | undefined,
  {wrongScans}: OriginalInput,
) => upload ?? (fileId && wrongScans.includes(fileId) ? null : undefined)

async function saveOriginal(
  tx: Tx,
  deps: Deps,
  paper: SignedPaper,
  changes: Partial<SignatureTable>,
  input: OriginalInput,
) {
  const {kind, subjectId, isCopy, record, original, document, block, signing} = paper
  const {paperNumber: letter, doneOn, reason, period = null} = input
  const signedOn = doneOn ?? paper.day ?? tx.today
  const row = paper.row ?? (await insertSignedCopy(tx, kind, subjectId, {signedOn, period}))
  const signature = await loadEditionSignature(tx, row, record.unitId)
  const {doneOn: _, paperNumber: __, signerChanges, unverified: ___, ...signer} = changes
  const newBlock =
    signer.lines && signer.lines !== JSON.stringify(block?.lines)
      ? {name: signer.signer ?? null, lines: readJson(signer.lines)}
      : null
  if (block && signing && !newBlock && input.signer !== recordedSignerId && !('doneOn' in changes))
    throw invalidField('signer', 'paperRecord.problem.sameSigner')
  const balance = Object.fromEntries(
    balanceNames.flatMap((name) => (input[name] === undefined ? [] : [[name, input[name]]])),
  )
  const signers = (!paper.row && (await signing?.listSignersOn(signedOn))) || []
  // A new copy that states no signer was signed by the only person who could.
  const implied = !input.signer && signers.length === 1 && toPrintedSignerColumns(signers[0])
  const columns = {...(signerChanges !== undefined && {signerChanges}), ...balance, ...(newBlock ? signer : implied)}
  const isNumbered = !paper.recordNumber && ('doneOn' in changes || 'paperNumber' in changes)
  const scan = readScanChange(input.scans[0], original?.fileId, input)
  await saveSignedOriginal(tx, deps, signature, record, {
    numbered: isNumbered ? {letter, signedOn} : undefined,
    scan,
    columns,
    reason,
  })

  const second = await findSignedOriginal(tx.db, row.id, true)
  const secondScan = readScanChange(input.secondScan, second?.fileId, input)
  if (secondScan !== undefined) {
    const blank = {
      ...buildEditionSignature(tx, row, record.unitId),
      id: newId(),
      act: secondLetterSignedAct,
      paperNumber: null,
    }
    await saveSignedOriginal(tx, deps, second?.signature ?? blank, record, {scan: secondScan, reason})
  }

  // The number and the signer each archive a further edition, which inherits what was saved above.
  await saveNumberInRecord(tx, deps, paper, input)
  if (!paper.row) {
    if (signing && signers.some(({id}) => id === input.signer) && input.signer)
      await chooseDocumentSigner(tx, paper, {...signing, signers}, input.signer)
    if (document.recurringKind) await endCustomWording(tx, document.recurringKind, subjectId, record, signedOn)
  } else if (newBlock) {
    const last = isCopy ? undefined : await findLastEdition(tx.db, kind, subjectId)
    const from = last && readArchivedSignature(last)
    if (from && !isSameSignature(from, newBlock)) await replaceArchivedSignature(tx, paper, {from, to: newBlock})
    recordSignerChoice(tx, record, newBlock, {before: block, reason})
  }
}

/** Loads the editor of a signed paper, for an author of its document. @throws Refusal not-found, forbidden */
export async function loadOriginalEditor(
  deps: Deps,
  caller: Caller,
  address: SignedPaperAddress,
): Promise<SignatureEditor> {
  const paper = await loadSignedPaper(deps, caller, address)
  const {kind, subjectId, isCopy, row, original, printed, signing, block, record, scanRefusal, day} = paper
  const {template} = paper.document
  const signature = original?.signature
  const {closingOn = null, closingCount = null, closingAmount = null, signerChanges = null} = signature ?? {}
  const isPair = template?.hasSecondLetter === true && printed.isPair
  const second = isPair && row ? await findSignedOriginal(deps.db, row.id, true) : undefined
  const values = {
    ...(signing && {signer: block && recordedSignerId}),
    ...(paper.takesNumber && {doneOn: day, paperNumber: original?.letter ?? printed.letter}),
    ...(paper.takesNumber && isPair && {secondLetter: printed.secondLetter}),
    ...(isPair && {secondScan: null}),
    ...(!(scanRefusal && signerChanges) && {signerChanges}),
    ...(isCopy && template?.readClosingBalance && {closingOn, closingCount, closingAmount}),
    ...(!row && {period: null}),
  }
  const scans = [
    {id: original?.fileId, key: isPair ? 'original.scanOf.first' : 'original.scanOf.document'},
    {id: second?.fileId, key: 'original.scanOf.second'},
  ]
  return {
    signature,
    target: {
      act: documentSignedAct,
      subject: 'IssuedPaper',
      subjectId: row?.id ?? subjectId,
      partId: null,
      unitId: record.unitId,
    },
    version: signature?.version ?? 0,
    href: paper.href,
    ...(address.period && {action: withQuery(signedCopiesPath(kind, subjectId), periodQuery(address.period))}),
    async describe(t) {
      const what = (await loadSignedPaperTitle(deps, paper)) || t('original.document')
      return {name: t('original.document'), about: day ? t('paperRecord.about', {what, day}) : what}
    },
    values,
    fields: {
      ...(isCopy && {doneOn: field.date(signedPaperFieldOptions.date)}),
      ...Object.fromEntries(Object.entries(ownFields).filter(([name]) => name in values)),
    },
    async suggest(ctx) {
      if (row) return {}
      const {period} = parseQueryParams(ctx)
      const to = address.period?.to
      const today = deps.clock.today()
      const closing = to && (await template?.readClosingBalance?.(deps.db, subjectId, to < today ? to : today))
      return {period, ...(closing || {}), signer: signing && (await proposeDocumentSigner(deps.db, paper, signing))}
    },
    power: buildPaperSigningPolicy(paper, deps.clock.today()),
    buildSignerWidget: () => buildDocumentSignerWidget(signing, block),
    findSigningDay: ({doneOn}) => doneOn ?? day ?? deps.clock.today(),
    listScans: (t) => scans.flatMap(({id, key}) => (id ? {id, name: t(key)} : [])),
    hasSingleScan: true,
    replacesScan: ({scans: added, secondScan}: Partial<OriginalInput>) =>
      Boolean((original?.fileId && added?.length) || (second?.fileId && secondScan)),
    async callout(t) {
      if (!paper.takesNumber && printed.letter) {
        const items = [{text: t('paperRecord.seeRecord'), href: paper.href}]
        return {tone: 'info', title: t('original.numberInRecord', {letter: printed.letter}), text: null, items}
      }
      const items = (row ? [] : await listSignedCopies(deps.db, kind, subjectId)).map((copy) => ({
        text: signedCopyLabel(copy, t),
        href: `${signaturePath(copy.id)}/correction`,
      }))
      return items.length > 0 ? {tone: 'info', title: t('original.copy.recorded'), text: null, items} : null
    },
    check: (input) => validateOriginal(paper, input),
    questions: (input) => listOriginalQuestions(deps, paper, input),
    save: (tx, changes, input) => saveOriginal(tx, deps, paper, changes, input),
    ...(isCopy &&
      signature && {
        withdrawal: {
          lead: 'original.copy.withdrawal',
          run: (tx, reason) =>
            saveSignedOriginal(tx, deps, signature, record, {
              scan: null,
              columns: {withdrawnOn: tx.today, fillsBlank: 0},
              reason,
            }),
        },
      }),
  }
}

export const documentSignatureHandler: SignatureHandler = {
  label: 'original.document',
  subject: 'IssuedPaper',
  async loadEditor(deps, caller, signature) {
    const {kind, subjectId, edition} = orNotFound(await issuedDocumentById(deps.db, signature.subjectId))
    const name = (await listEditableDocuments(deps)).find((each) => signedCopyKind(each.name) === kind)?.name
    return loadOriginalEditor(deps, caller, {kind: name ?? kind, subjectId, edition, isCopy: name !== undefined})
  },
}
