// Records the number and the date that a step's paper was given after it was printed.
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

/** A paper's date is the day of its step, from which deadlines run. Another date is therefore a correction of the step. */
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

/** @throws Refusal not-found, forbidden, conflict, invalid */
export async function recordNumberAndDate(tx: Tx, deps: Deps, id: string, numbering: Numbering): Promise<void> {
  const {letter, signedOn, reason = null} = numbering
  const row = orNotFound(await stepById(tx.db, id))
  if (signedOn && signedOn !== row.onDay) await redateStep(tx, deps, row, signedOn)
  await numberStep(tx, deps, row, {letter, reason})
}
