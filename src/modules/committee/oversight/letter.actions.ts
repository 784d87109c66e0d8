import {assertVersionUnchanged, type Deps, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, notFound} from '#lib'
import {provinceOfUnit} from '#modules/personnel'
import {
  archiveSignedDocument,
  chooseDocumentSigner,
  listDocumentEditions,
  loadDocumentEdition,
  resetLetterFields,
  type SignedOriginalScanInput,
} from '#services/documents'
import {removeAnswerFiles, updateAnswerFiles} from '../assignment/assignment.actions.ts'
import {oversightLetterSubject} from '../assignment/assignment.ts'
import {oversightLetterTemplate} from './letter.paper.ts'
import {listLettersAndDrafts, oversightLetters} from './letter.store.ts'
import {isDraftLetter, unsignedLetterNumberPlaceholder} from './letter.ts'
import {lockEditableProject} from './oversight.actions.ts'
import type {OversightAnswerInput, OversightLetterInput} from './oversight.fields.ts'
import {listOversightVisits} from './oversight.store.ts'
import {projectSubject} from './oversight.ts'

/**
 * Returns the unit that must answer the letter. The form has already checked that a chosen unit belongs to the
 * province.
 */
const findAnsweringUnit = async (tx: Tx, unitId: string, {addressee, ownerUnitId}: OversightLetterInput) => ({
  ownerUnitId: addressee === 'governor' ? await provinceOfUnit(tx.db, unitId) : ownerUnitId,
})

type LetterRef = {projectId: string; id: string}

const sentEvent = (visitId: string | null) => (visitId === null ? 'advised' : 'notified')

/**
 * Archives an issued letter and attaches its signed original. `afterwards` marks a letter that was entered only after
 * signing, whose wording may differ from the signed copy.
 */
async function archiveLetter(
  tx: Tx,
  deps: Deps,
  {id, projectId, unitId}: LetterRef & {unitId: string},
  {on, afterwards, ...original}: SignedOriginalScanInput & {on: string; afterwards: boolean},
): Promise<void> {
  const record = {subject: projectSubject, subjectId: projectId, unitId}
  await archiveSignedDocument(tx, deps, oversightLetterTemplate, {subjectId: id, record, on, afterwards}, original)
}

async function chooseDraftSigner(tx: Tx, deps: Deps, id: string, signerId: string | null | undefined): Promise<void> {
  const signing = signerId && (await oversightLetterTemplate.draw(deps, tx.db, id))?.signing
  if (signing) await chooseDocumentSigner(tx, {kind: oversightLetterTemplate.name, subjectId: id}, signing, signerId)
}

/**
 * Records a committee's letter about a project. With `visitId`, the letter reports what that site visit found, and
 * otherwise it gives advice. A letter without a number and date is saved as a draft.
 * @returns the letter's ID
 */
export async function recordOversightLetter(
  tx: Tx,
  deps: Deps,
  projectId: string,
  visitId: string | null,
  {signer, scan, signerChanges, ...input}: OversightLetterInput & SignedOriginalScanInput,
): Promise<string> {
  const {unitId} = await lockEditableProject(tx, projectId)
  if (visitId !== null) {
    const seen = await listOversightVisits(tx.db, tx.ability, [projectId])
    if (!seen.some(({id, found}) => id === visitId && found !== 'nothing')) throw notFound()
    const written = await listLettersAndDrafts(tx.db, [projectId])
    if (written.some((letter) => letter.visitId === visitId)) throw conflict('oversight.problem.toldAlready')
  }
  const owner = await findAnsweringUnit(tx, unitId, input)
  const {letter, sentOn} = input
  const row = {
    ...input,
    ...owner,
    projectId,
    visitId,
    letter: letter ?? unsignedLetterNumberPlaceholder,
    sentOn: sentOn ?? tx.today,
  }
  const id = await oversightLetters.add(tx, row, letter ? sentEvent(visitId) : 'letter-drafted', {unitId})
  if (letter)
    await archiveLetter(
      tx,
      deps,
      {id, projectId, unitId},
      {on: row.sentOn, afterwards: true, signer, scan, signerChanges},
    )
  else await chooseDraftSigner(tx, deps, id, signer)
  return id
}

async function lockEditableLetter(tx: Tx, projectId: string, id: string, version: number) {
  const {unitId} = await lockEditableProject(tx, projectId)
  const row = (await listLettersAndDrafts(tx.db, [projectId])).find((letter) => letter.id === id)
  if (!row) throw notFound()
  assertVersionUnchanged(row, version)
  return {unitId, row}
}

/**
 * Saves changes to an oversight letter. A draft is either edited, or issued if it now has a number and date. A
 * correction to a letter that was already sent is archived as a new version.
 */
export async function changeOversightLetter(
  tx: Tx,
  deps: Deps,
  which: LetterRef,
  {version, signer, scan, signerChanges, ...input}: OversightLetterInput & SignedOriginalScanInput & {version: number},
): Promise<void> {
  const {unitId, row} = await lockEditableLetter(tx, which.projectId, which.id, version)
  const sentOn = input.sentOn ?? row.sentOn
  const changes = {
    ...input,
    ...(await findAnsweringUnit(tx, unitId, input)),
    letter: input.letter ?? row.letter,
    sentOn,
  }
  const isIssuing = isDraftLetter(row) && !isDraftLetter(changes)
  await oversightLetters.change(tx, row, changes, isIssuing ? sentEvent(row.visitId) : 'letter-changed', {unitId})
  if (changes.addressee !== row.addressee || changes.ownerUnitId !== row.ownerUnitId)
    await resetLetterFields(tx, {kind: oversightLetterTemplate.name, subjectId: row.id}, ['to'])
  const [first] = await listDocumentEditions(tx.db, oversightLetterTemplate.name, row.id)
  if (isDraftLetter(changes)) return chooseDraftSigner(tx, deps, row.id, signer)
  if (!isIssuing && !first) return
  const archived = first && (await loadDocumentEdition(tx.db, oversightLetterTemplate.name, row.id, first.edition))
  const afterwards = archived?.afterwards === 1
  await archiveLetter(tx, deps, {...which, unitId}, {on: sentOn, afterwards, signer, scan, signerChanges})
}

/** Records the answer to a letter, or corrects it. */
export async function recordOversightAnswer(tx: Tx, which: LetterRef, input: OversightAnswerInput): Promise<void> {
  const {version, answeredOn, answerLetter, answer} = input
  const {unitId, row} = await lockEditableLetter(tx, which.projectId, which.id, version)
  await oversightLetters.change(tx, row, {answeredOn, answerLetter, answer, answeredByName: null}, 'answered', {unitId})
  await updateAnswerFiles(tx, {subject: oversightLetterSubject, subjectId: row.id, unitId}, input)
}

/**
 * Withdraws the answer to a letter with its files, so that the letter awaits an answer again.
 * @throws Refusal conflict: the letter has no answer
 */
export const oversightAnswerWithdrawal = oversightLetters.withdrawal({
  parent: lockEditableProject,
  async apply(tx, row, {reason}: ReasonOnlyInput, {parent: {unitId}}) {
    if (row.answeredOn === null) throw conflict('oversight.noAnswer')
    const none = {answeredOn: null, answerLetter: null, answer: null, answeredByName: null}
    await oversightLetters.change(tx, row, none, 'answer-withdrawn', {unitId, reason})
    await removeAnswerFiles(tx, oversightLetterSubject, row.id, reason)
  },
})
