import {assertUnchanged, type Reasoned, type Tx} from '#core'
import {conflict, notFound} from '#lib'
import {provinceOfUnit} from '#modules/personnel'
import {changeFiles, removeFiles} from '../assignment/assignment.actions.ts'
import {letterSubject} from '../assignment/assignment.ts'
import {letters, lettersOf} from './letter.store.ts'
import {editableProject} from './oversight.actions.ts'
import type {AnswerInput, LetterInput} from './oversight.fields.ts'
import {visitsOf} from './oversight.store.ts'

/** Who is to answer. The form has checked that a chosen unit is one of the province. */
const ownerOf = async (tx: Tx, unitId: string, {addressee, ownerUnitId}: LetterInput) => ({
  ownerUnitId: addressee === 'governor' ? await provinceOfUnit(tx.db, unitId) : ownerUnitId,
})

/** Records a letter that was sent: advice, or with `visitId` a notice of what that visit found. */
export async function recordLetter(
  tx: Tx,
  projectId: string,
  visitId: string | null,
  input: LetterInput,
): Promise<void> {
  const {unitId} = await editableProject(tx, projectId)
  if (visitId !== null) {
    const seen = await visitsOf(tx.db, tx.ability, [projectId])
    if (!seen.some(({id, found}) => id === visitId && found !== 'nothing')) throw notFound()
    const sent = await lettersOf(tx.db, [projectId])
    if (sent.some((letter) => letter.visitId === visitId)) throw conflict('oversight.problem.toldAlready')
  }
  const owner = await ownerOf(tx, unitId, input)
  await letters.add(tx, {...input, ...owner, projectId, visitId}, visitId === null ? 'advised' : 'notified', {unitId})
}

async function editableLetter(tx: Tx, projectId: string, id: string, version: number) {
  const {unitId} = await editableProject(tx, projectId)
  const row = (await lettersOf(tx.db, [projectId])).find((letter) => letter.id === id)
  if (!row) throw notFound()
  assertUnchanged(row, version)
  return {unitId, row}
}

type Which = {projectId: string; id: string}

export async function changeLetter(
  tx: Tx,
  which: Which,
  {version, ...changes}: LetterInput & {version: number},
): Promise<void> {
  const {unitId, row} = await editableLetter(tx, which.projectId, which.id, version)
  await letters.change(tx, row, {...changes, ...(await ownerOf(tx, unitId, changes))}, 'letter-changed', {unitId})
}

/** Records the answer to a letter, or corrects it. */
export async function recordAnswer(tx: Tx, which: Which, input: AnswerInput): Promise<void> {
  const {version, answeredOn, answerLetter, answer} = input
  const {unitId, row} = await editableLetter(tx, which.projectId, which.id, version)
  await letters.change(tx, row, {answeredOn, answerLetter, answer, answeredByName: null}, 'answered', {unitId})
  await changeFiles(tx, {subject: letterSubject, subjectId: row.id, unitId}, input)
}

/** Takes back an answer with its files, so that the letter waits again. @throws Refusal conflict: it has none */
export const answerWithdrawal = letters.withdrawal({
  parent: editableProject,
  async apply(tx, row, {reason}: Reasoned, {parent: {unitId}}) {
    if (row.answeredOn === null) throw conflict('oversight.noAnswer')
    const none = {answeredOn: null, answerLetter: null, answer: null, answeredByName: null}
    await letters.change(tx, row, none, 'answer-withdrawn', {unitId, reason})
    await removeFiles(tx, letterSubject, row.id, reason)
  },
})
