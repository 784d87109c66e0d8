// Takes back steps of an appraisal, and grievances, that were entered by mistake.
import type {Reasoned, Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {rounds} from '../round/round.store.ts'
import {deleteReviews, sharesOfForm} from './appraisal.store.ts'
import {type ReversibleStep, stepsToTakeBack} from './appraisal.ts'
import {unfileResult} from './file-results.actions.ts'
import {forms, grievances, results} from './records.store.ts'
import {takeBack} from './share.actions.ts'

const unacknowledged = {acknowledgedOn: null, refusalWitness: null, refusalReason: null}

/** Takes back a step and all after it. A result that was told leaves the personnel file until it is told again. */
export async function takeBackStep(
  tx: Tx,
  {id, roundId}: {id: string; roundId: string},
  {step, reason, version}: Reasoned & {step: ReversibleStep; version: number},
): Promise<void> {
  const round = await rounds.locked(tx, roundId, null)
  const form = await forms.lockForUpdate(tx, id, 'edit', version)
  if (!stepsToTakeBack(form).includes(step)) throw invalidField('step', 'form.choiceUnknown')
  if (step === 'acknowledgement')
    return forms.change(tx, form, {...unacknowledged, state: 'told'}, 'acknowledgement-taken-back', {reason})
  if (form.toldOn !== null) {
    // in the history that the official still reads, so that he learns why his result is gone
    await forms.change(tx, form, {...unacknowledged, toldOn: null}, 'telling-taken-back', {reason})
    await unfileResult(tx, round, form, reason)
    if (round.state === 'told') await rounds.change(tx, round, {state: 'open'}, 'reopened')
  }
  if (step === 'scores')
    return results.tell(tx, form, 'share-reopened', {
      ...(await takeBack(tx, form, await sharesOfForm(tx.db, id))),
      reason,
    })
  await deleteReviews(tx.db, id)
  await results.change(tx, form, {state: 'scored'}, 'reviews-taken-back', {reason})
}

/** @throws Refusal forbidden: it is somebody else's; conflict: it is decided */
export const grievanceWithdrawal = grievances.withdrawal({
  action: 'withdraw',
  async apply(tx, row, {reason}: Reasoned) {
    if (row.decidedOn !== null) throw conflict('appraisal.problem.grievanceDecided')
    const {roundId} = await forms.require(tx.db, tx.ability, row.appraisalId, 'read')
    await grievances.remove(tx, row, 'withdrawn', {before: {appraisalRoundId: roundId}, reason})
  },
})

/** Takes back its outcome. @throws Refusal conflict: it has none */
export const outcomeWithdrawal = grievances.withdrawal({
  action: 'edit',
  async apply(tx, row, {reason}: Reasoned) {
    if (row.decidedOn === null) throw conflict('refusal.changed')
    await grievances.change(tx, row, {outcome: null, decidedOn: null}, 'reopened', {reason})
  },
})
