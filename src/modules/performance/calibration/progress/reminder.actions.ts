import type {Tx} from '#core'
import {conflict, forbidden, newId} from '#lib'
import {appraisalRounds} from '../../round/round.store.ts'
import {type AppraisalStep, getPendingAppraisalStep} from '../step.ts'
import {countAppraisalsByUnitAndStatus} from './progress.store.ts'
import {insertAppraisalReminders} from './reminder.store.ts'

/**
 * Reminds everyone who has appraisals pending at a step. The reminder appears on their Today page.
 * @returns The number of pending appraisals.
 */
export async function sendAppraisalReminders(tx: Tx, roundId: string, step: AppraisalStep): Promise<number> {
  const round = await appraisalRounds.lockForUpdate(tx, roundId, 'remind', null)
  const counts = await countAppraisalsByUnitAndStatus(tx.db, tx.ability, roundId)
  const waiting = counts
    .map(({unitId, state, count, agreeing}) => ({
      unitId,
      count: step === 'agree' ? agreeing : getPendingAppraisalStep(state, false) === step ? count - agreeing : 0,
    }))
    .filter(({count}) => count > 0)
  const total = waiting.reduce((sum, {count}) => sum + count, 0)
  if (total === 0) throw conflict('calibration.problem.nobodyWaits')
  if (round.state !== 'open' && round.state !== 'told') throw forbidden()
  const recorded = {sentOn: tx.today, recordedAt: tx.now, recordedByName: tx.actor.name}
  const units = [...new Set(waiting.map(({unitId}) => unitId))]
  await insertAppraisalReminders(
    tx.db,
    units.map((unitId) => ({id: newId(), roundId, step, unitId, ...recorded})),
  )
  appraisalRounds.tell(tx, round, 'reminded', {after: {step, count: total}})
  return total
}
