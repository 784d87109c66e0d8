import {assertUnchanged, type Tx} from '#core'
import {conflict, notFound} from '#lib'
import {letters, lettersOf} from './letter.store.ts'
import {editableProject} from './oversight.actions.ts'
import type {AnswerInput, LetterInput} from './oversight.fields.ts'
import {visitsOf} from './oversight.store.ts'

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
  await letters.add(tx, {...input, projectId, visitId}, visitId === null ? 'advised' : 'notified', {unitId})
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
  await letters.change(tx, row, changes, 'letter-changed', {unitId})
}

/** Records the answer to a letter, or corrects it. */
export async function recordAnswer(tx: Tx, which: Which, {version, ...answer}: AnswerInput): Promise<void> {
  const {unitId, row} = await editableLetter(tx, which.projectId, which.id, version)
  await letters.change(tx, row, answer, 'answered', {unitId})
}
