import {type Tx, translator} from '#core'
import {conflict, invalidField} from '#lib'
import {lockOfficials} from '../official/official-batch.store.ts'
import {updateOfficial} from '../official/official-file.store.ts'
import {buildOrderAppliedEvent} from '../order/effect/effect.actions.ts'
import {orderLines} from '../order/order.store.ts'
import {canStartProbation, readUnstartedProbations} from './unstarted.store.ts'

export const unstartedProbationAnswers = ['start', 'over'] as const

type Answer = {key: string; answer: (typeof unstartedProbationAnswers)[number] | null}

/**
 * Starts the probation of each order line (`key`) from the order's effective date, or notes that there is none to
 * follow. A line without an answer is offered again.
 * @throws Refusal `invalid` without any answer; `conflict` if a file has changed meanwhile
 */
export async function answerUnstartedProbations(tx: Tx, answers: readonly Answer[]): Promise<void> {
  const answeredRows = answers.filter(({answer}) => answer !== null)
  if (answeredRows.length === 0) throw invalidField('', 'official.form.nothingChanged')
  const offered = (await readUnstartedProbations(tx.db)).filter((each) => canStartProbation(tx.ability, each))
  for (const {key, answer} of answeredRows) {
    const found = offered.find(({line}) => line.id === key)
    const row = found && (await lockOfficials(tx.db, [found.row.id])).get(found.row.id)
    if (!found || !row) throw conflict('official.form.changedMeanwhile')
    const starts = answer === 'start' && row.onProbationSince === null
    const next = {...row, ...(starts && {onProbationSince: found.order.effectiveOn}), changedAt: tx.now}
    if (!(await updateOfficial(tx.db, row, next))) throw conflict('official.form.changedMeanwhile')
    await orderLines.update(tx, found.line, {heldBefore: JSON.stringify(starts ? {onProbationSince: null} : {})})
    const reason = starts ? {} : {reason: translator('th')('newcomer.unstarted.overReason')}
    tx.record({...buildOrderAppliedEvent(found.order, row, next), ...reason})
  }
}
