import {assertUnchanged, type Deps, type Reasoned, type Tx} from '#core'
import {conflict, notFound} from '#lib'
import {provinceOfUnit} from '#modules/personnel'
import {archiveIssued, attachOriginal, editionOf, editionsOf, type OriginalInput} from '#services/documents'
import {changeFiles, removeFiles} from '../assignment/assignment.actions.ts'
import {letterSubject} from '../assignment/assignment.ts'
import {oversightLetter} from './letter.paper.ts'
import {letters, lettersAndDraftsOf} from './letter.store.ts'
import {draftNumber, isDraftLetter} from './letter.ts'
import {editableProject} from './oversight.actions.ts'
import type {AnswerInput, LetterInput} from './oversight.fields.ts'
import {visitsOf} from './oversight.store.ts'
import {projectSubject} from './oversight.ts'

/**
 * Returns the unit that must answer the letter. The form has already checked that a chosen unit belongs to the
 * province.
 */
const ownerOf = async (tx: Tx, unitId: string, {addressee, ownerUnitId}: LetterInput) => ({
  ownerUnitId: addressee === 'governor' ? await provinceOfUnit(tx.db, unitId) : ownerUnitId,
})

type Which = {projectId: string; id: string}

const sentEvent = (visitId: string | null) => (visitId === null ? 'advised' : 'notified')

/**
 * Archives an issued letter and attaches its signed original. `afterwards` marks a letter that was entered only after
 * signing, whose wording may differ from the signed copy.
 */
async function archiveLetter(
  tx: Tx,
  deps: Deps,
  {id, projectId, unitId}: Which & {unitId: string},
  {on, afterwards, ...original}: OriginalInput & {on: string; afterwards: boolean},
): Promise<void> {
  await archiveIssued(tx, deps, oversightLetter, id, {on, afterwards})
  const record = {subject: projectSubject, subjectId: projectId, unitId}
  await attachOriginal(tx, deps, {kind: oversightLetter.name, subjectId: id, record}, original)
}

/**
 * Records advice or, with `visitId`, a notice of what that visit found. Without number and date the letter is a draft.
 * @returns the letter's id
 */
export async function recordLetter(
  tx: Tx,
  deps: Deps,
  projectId: string,
  visitId: string | null,
  {scan, signerChanges, ...input}: LetterInput & OriginalInput,
): Promise<string> {
  const {unitId} = await editableProject(tx, projectId)
  if (visitId !== null) {
    const seen = await visitsOf(tx.db, tx.ability, [projectId])
    if (!seen.some(({id, found}) => id === visitId && found !== 'nothing')) throw notFound()
    const written = await lettersAndDraftsOf(tx.db, [projectId])
    if (written.some((letter) => letter.visitId === visitId)) throw conflict('oversight.problem.toldAlready')
  }
  const owner = await ownerOf(tx, unitId, input)
  const {letter, sentOn} = input
  const row = {...input, ...owner, projectId, visitId, letter: letter ?? draftNumber, sentOn: sentOn ?? tx.today}
  const id = await letters.add(tx, row, letter ? sentEvent(visitId) : 'letter-drafted', {unitId})
  if (letter)
    await archiveLetter(tx, deps, {id, projectId, unitId}, {on: row.sentOn, afterwards: true, scan, signerChanges})
  return id
}

async function editableLetter(tx: Tx, projectId: string, id: string, version: number) {
  const {unitId} = await editableProject(tx, projectId)
  const row = (await lettersAndDraftsOf(tx.db, [projectId])).find((letter) => letter.id === id)
  if (!row) throw notFound()
  assertUnchanged(row, version)
  return {unitId, row}
}

/** Changes a draft, issues it with its number and date, or corrects a sent letter as a further edition. */
export async function changeLetter(
  tx: Tx,
  deps: Deps,
  which: Which,
  {version, scan, signerChanges, ...input}: LetterInput & OriginalInput & {version: number},
): Promise<void> {
  const {unitId, row} = await editableLetter(tx, which.projectId, which.id, version)
  const sentOn = input.sentOn ?? row.sentOn
  const changes = {...input, ...(await ownerOf(tx, unitId, input)), letter: input.letter ?? row.letter, sentOn}
  const isIssuing = isDraftLetter(row) && !isDraftLetter(changes)
  await letters.change(tx, row, changes, isIssuing ? sentEvent(row.visitId) : 'letter-changed', {unitId})
  const [first] = await editionsOf(tx.db, oversightLetter.name, row.id)
  if (!isIssuing && !first) return
  const archived = first && (await editionOf(tx.db, oversightLetter.name, row.id, first.edition))
  const afterwards = archived?.afterwards === 1
  await archiveLetter(tx, deps, {...which, unitId}, {on: sentOn, afterwards, scan, signerChanges})
}

/** Records the answer to a letter, or corrects it. */
export async function recordAnswer(tx: Tx, which: Which, input: AnswerInput): Promise<void> {
  const {version, answeredOn, answerLetter, answer} = input
  const {unitId, row} = await editableLetter(tx, which.projectId, which.id, version)
  await letters.change(tx, row, {answeredOn, answerLetter, answer, answeredByName: null}, 'answered', {unitId})
  await changeFiles(tx, {subject: letterSubject, subjectId: row.id, unitId}, input)
}

/**
 * Withdraws the answer to a letter with its files, so that the letter awaits an answer again.
 * @throws Refusal conflict: the letter has no answer
 */
export const answerWithdrawal = letters.withdrawal({
  parent: editableProject,
  async apply(tx, row, {reason}: Reasoned, {parent: {unitId}}) {
    if (row.answeredOn === null) throw conflict('oversight.noAnswer')
    const none = {answeredOn: null, answerLetter: null, answer: null, answeredByName: null}
    await letters.change(tx, row, none, 'answer-withdrawn', {unitId, reason})
    await removeFiles(tx, letterSubject, row.id, reason)
  },
})
