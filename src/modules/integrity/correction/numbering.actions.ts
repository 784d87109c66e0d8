// Records the number and date that a step's document was given after it was printed.
import type {Deps, Tx} from '#core'
import {invalidField, orNotFound, Refusal} from '#lib'
import type {SignedOriginalScanInput} from '#services/documents'
import type {Day} from '#thai'
import {docketStepById} from '../docket/docket.store.ts'
import {lockDocket} from '../docket/lock.ts'
import type {DocketStepTable} from '../docket/tables.ts'
import {findDocketStepKind} from '../kinds.ts'
import {allNamesConfirmed} from '../step/disclosure.ts'
import {thai} from '../step/paper.ts'
import {recordStepDocumentNumber} from '../step/step.actions.ts'
import {restoreStepAnswers} from '../step/step-form.ts'
import {buildStepContext} from '../step/step-write.ts'
import {buildStepCorrectionContext, correctStep, loadStepVersion} from './correction.actions.ts'
import {canCorrectDocketStep} from './correction.ts'

/**
 * Changes a document's date by correcting its step, because the document's date is the step's date, from which
 * deadlines run.
 */
async function redateStep(tx: Tx, deps: Deps, row: DocketStepTable, onDay: Day): Promise<void> {
  if (!canCorrectDocketStep(row)) throw invalidField('signedOn', 'docket.problem.signedOnAnotherDay', {day: row.onDay})
  const at = buildStepCorrectionContext(buildStepContext(tx, deps, await lockDocket(tx, row.docketId)), row)
  const answers = await restoreStepAnswers(orNotFound(findDocketStepKind(row.kind)), at, row)
  // The text does not change, and this form has no place for a confirmation.
  const body = {...answers, ...allNamesConfirmed, onDay, reason: thai('docket.number.redated')}
  await correctStep(tx, deps, row, {body, uploads: [], version: await loadStepVersion(tx.db, row)}).catch((error) => {
    const problem = error instanceof Refusal && error.problems[0]
    throw problem ? invalidField('signedOn', problem.message.key, problem.message.values) : error
  })
}

type Numbering = SignedOriginalScanInput & {letter: string; signedOn: Day | null; reason?: string | null}

/**
 * Records the number, signer and scan of a step's document, and corrects the step's date if `signedOn` differs.
 * @throws Refusal not-found, forbidden, conflict, invalid
 */
export async function recordStepNumberAndDate(tx: Tx, deps: Deps, id: string, numbering: Numbering): Promise<void> {
  const {signedOn, reason = null, ...signed} = numbering
  const row = orNotFound(await docketStepById(tx.db, id))
  if (signedOn && signedOn !== row.onDay) await redateStep(tx, deps, row, signedOn)
  await recordStepDocumentNumber(tx, deps, row, {...signed, reason})
}
