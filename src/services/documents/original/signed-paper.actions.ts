// Records or corrects who signed a paper, its date, its number and its scan.
import {type Deps, type Tx, translator} from '#core'
import {conflict, invalidField, orNotFound} from '#lib'
import {
  buildLapsedMandateQuestion,
  buildNoAuthorityMessage,
  chooseDocumentSigner,
  recordSignerChoice,
  requireSigner,
} from '../draft/draft.actions.ts'
import {
  type DocumentSigning,
  findSignatureOnNewDate,
  isSameSignature,
  recordedSignerId,
  type SignatureBlock,
} from '../draft/signing.ts'
import {listDocumentEditions, loadDocumentEdition} from '../issued.store.ts'
import {hashDocumentText} from '../layout/same-content.ts'
import {parseDocumentHtml} from '../sheet-html.ts'
import {endCustomWording} from '../wording/wording.actions.ts'
import {archiveWithSignature, readArchivedSignature} from './archived-signature.ts'
import {type RegistryNumber, type SignedOriginalChanges, saveSignedOriginal} from './original.actions.ts'
import {
  findSignedOriginal,
  insertSignedCopy,
  insertSignedOriginal,
  replaceScan,
  updateSignedOriginal,
} from './original.store.ts'
import {readPrintedDate} from './original.ts'
import {
  findSigningDay,
  loadPaperSigning,
  loadSignedPaper,
  type SignedPaper,
  type SignedPaperAddress,
} from './signed-paper.ts'

type SignedPaperInput = SignedOriginalChanges &
  RegistryNumber & {secondLetter: string | null; period: string | null; withdraw: boolean | null; version: number}

/**
 * Checks the recorded signer against a changed date, and returns the signature if its lines change with the date.
 * @throws Refusal invalid if the form states the recorded signer, who has no authority on the new date
 */
async function followNewDate(tx: Tx, paper: SignedPaper, signing: DocumentSigning, input: SignedPaperInput) {
  const {row, original, signature} = paper
  const day = findSigningDay(paper, input)
  if (!row || !signature || !day || day === (original?.signedOn ?? readPrintedDate(row))) return undefined
  const signers = await signing.listSignersOn(day)
  const found = findSignatureOnNewDate(signature, signers)
  if (found) return found === signature ? undefined : found
  const {key, values} = buildNoAuthorityMessage(signers)
  if (input.signerId) throw invalidField('signerId', key, values)
  tx.ask?.(buildLapsedMandateQuestion(signature, day))
  return undefined
}

/** Returns the signature to record, or undefined if the recorded signature stays. */
async function chooseNewSigner(
  tx: Tx,
  paper: SignedPaper,
  signing: DocumentSigning | undefined,
  input: SignedPaperInput,
) {
  const {signerId} = input
  if (signerId === recordedSignerId || (!signerId && paper.row))
    return signing && followNewDate(tx, paper, signing, input)
  if (!signing && signerId) throw conflict('refusal.changed')
  if (!signing) return undefined
  const signers = await signing.listSignersOn(findSigningDay(paper, input) ?? tx.today)
  // The form does not ask for the signer of a new copy if only one person could sign.
  if (!signerId) return signers.length === 1 ? signers[0] : undefined
  if (!paper.row) return chooseDocumentSigner(tx, paper, {signers, unitId: signing.unitId}, signerId)
  // A correction says nothing about who signs the next document, so it is not stored as a choice.
  const signer = requireSigner(signers, signerId)
  return isSameSignature(signer, paper.signature) ? undefined : signer
}

async function loadLastEdition({db}: Tx, {kind, subjectId}: SignedPaper) {
  const {edition} = orNotFound((await listDocumentEditions(db, kind, subjectId)).at(-1))
  return loadDocumentEdition(db, kind, subjectId, edition)
}

/** A record with its own number is drawn again from today's facts, so its text can differ from the signed edition. */
async function compareWithSignedEdition(tx: Tx, paper: SignedPaper) {
  const hashOf = ({sheet}: {sheet: string}) => hashDocumentText(parseDocumentHtml(sheet))
  if (hashOf(orNotFound(paper.row)) !== hashOf(await loadLastEdition(tx, paper)))
    tx.ask?.({key: 'original.question.changedSincePrinting'})
}

/** Archives the paper again under another signature, with its number and scan. A corrected copy replaces the old one. */
async function replaceSigner(tx: Tx, paper: SignedPaper, signer: SignatureBlock, reason: string | null | undefined) {
  const {isCopy} = paper
  const row = isCopy ? orNotFound(paper.row) : await loadLastEdition(tx, paper)
  if (isSameSignature(signer, readArchivedSignature(row))) return
  const id = await archiveWithSignature(
    tx,
    row,
    signer,
    isCopy ? row.reason : translator('th')('original.signerReason'),
  )
  const original = await findSignedOriginal(tx.db, row.id)
  if (original) await insertSignedOriginal(tx.db, {...original, id, version: 1})
  if (original && isCopy) await updateSignedOriginal(tx.db, {...original, letter: null, signedOn: null, fileId: null})
  recordSignerChoice(tx, paper.record, signer, {before: paper.signature, reason})
}

/** Returns the numbers and the date for a record that stores its own, or null if none changes. An empty number is kept. */
function readChangedNumbers({printedNumbers: printed}: SignedPaper, input: SignedPaperInput, isRedated: boolean) {
  const {signedOn} = input
  const letter = input.letter ?? printed.letter
  const secondLetter = input.secondLetter ?? printed.secondLetter
  const isChanged = isRedated || letter !== printed.letter || secondLetter !== printed.secondLetter
  return letter && signedOn && isChanged ? {letter, signedOn, ...(secondLetter && {secondLetter})} : null
}

/**
 * Records or corrects a signed paper, or withdraws a copy that was recorded by mistake.
 * @throws Refusal not-found, forbidden, conflict, invalid
 */
export async function recordSignedPaper(tx: Tx, deps: Deps, address: SignedPaperAddress, input: SignedPaperInput) {
  const paper = await loadSignedPaper(deps, tx.db, tx.caller, address)
  const {kind, subjectId, isCopy, row, record, original, document} = paper
  const {letter, secondLetter, signedOn, version, period, withdraw, ...changes} = input
  if (row && version !== (original?.version ?? 0)) throw conflict('refusal.changed')
  if (row && withdraw) {
    const withdrawal = {removeScan: true, numbered: {letter: null, signedOn: null}, reason: changes.reason ?? null}
    return saveSignedOriginal(tx, deps, row.id, record, withdrawal)
  }
  const signing = await loadPaperSigning(deps, tx.db, paper)
  const signer = await chooseNewSigner(tx, paper, signing, input)
  const day = signedOn ?? tx.today
  const id = row?.id ?? (await insertSignedCopy(tx, kind, subjectId, {signedOn: day, period, signature: signer?.lines}))
  const recordNumber = !isCopy && paper.takesNumber ? document.template?.recordNumber : undefined
  const isRedated = row !== null && signedOn !== null && signedOn !== readPrintedDate(row)
  const forRecord = recordNumber ? readChangedNumbers(paper, input, isRedated) : null
  const saved = recordNumber
    ? {...changes, signerChanges: changes.signerChanges ?? (forRecord ? original?.signerChanges : null)}
    : {...changes, numbered: {letter, signedOn: isCopy || letter || isRedated ? signedOn : null}}
  const hasFacts = original || saved.scan || saved.signerChanges || (!recordNumber && (letter || isRedated))
  if (!hasFacts && !forRecord && !signer && !letter)
    throw isRedated
      ? invalidField('letter', 'original.problem.dateNeedsNumber')
      : invalidField('scan', 'original.problem.empty')
  if (hasFacts) await saveSignedOriginal(tx, deps, id, record, saved)
  if (original?.fileId && (changes.scan || changes.removeScan))
    await replaceScan(tx.db, original.fileId, (await findSignedOriginal(tx.db, id))?.fileId ?? null)
  // The number and the signer each archive a further edition, which inherits what was saved above.
  if (forRecord) {
    // The signer was checked above, so the archive must not ask about the signature that is about to be replaced.
    await recordNumber?.(signing ? {...tx, ask: undefined} : tx, deps, subjectId, forRecord)
    await compareWithSignedEdition(tx, paper)
  }
  if (row && signer) await replaceSigner(tx, paper, signer, changes.reason)
  if (!row && document.recurringKind) await endCustomWording(tx, document.recurringKind, subjectId, record, day)
}
