// Records the number and date that a step's document was given after it was printed.
import type {Deps, Tx} from '#core'
import {invalidField, orNotFound, Refusal} from '#lib'
import type {Day} from '#thai'
import {stepById} from '../docket/docket.store.ts'
import {lockDocket} from '../docket/lock.ts'
import type {StepTable} from '../docket/tables.ts'
import {kindOf} from '../kinds.ts'
import {thai} from '../step/paper.ts'
import {numberStep} from '../step/step.actions.ts'
import {storedAnswers} from '../step/step-form.ts'
import {stepContext} from '../step/step-write.ts'
import {correcting, correctStep, versionOf} from './correction.actions.ts'
import {mayCorrect} from './correction.ts'

/**
 * Changes a document's date by correcting its step, because the document's date is the step's date, from which
 * deadlines run.
 */
async function redateStep(tx: Tx, deps: Deps, row: StepTable, onDay: Day): Promise<void> {
  if (!mayCorrect(row)) throw invalidField('signedOn', 'docket.problem.signedOnAnotherDay', {day: row.onDay})
  const at = correcting(stepContext(tx, deps, await lockDocket(tx, row.docketId)), row)
  const answers = await storedAnswers(orNotFound(kindOf(row.kind)), at, row)
  const body = {...answers, onDay, reason: thai('docket.number.redated')}
  await correctStep(tx, deps, row, {body, uploads: [], version: await versionOf(tx.db, row)}).catch((error) => {
    const problem = error instanceof Refusal && error.problems[0]
    throw problem ? invalidField('signedOn', problem.message.key, problem.message.values) : error
  })
}

type Numbering = {letter: string; signedOn: Day | null; reason?: string | null}

/**
 * Records the number of a step's document, and corrects the step's date if `signedOn` differs.
 * @throws Refusal not-found, forbidden, conflict, invalid
 */
export async function recordNumberAndDate(tx: Tx, deps: Deps, id: string, numbering: Numbering): Promise<void> {
  const {letter, signedOn, reason = null} = numbering
  const row = orNotFound(await stepById(tx.db, id))
  if (signedOn && signedOn !== row.onDay) await redateStep(tx, deps, row, signedOn)
  await numberStep(tx, deps, row, {letter, reason})
}
