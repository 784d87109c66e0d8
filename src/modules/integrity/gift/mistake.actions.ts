// Takes back one step of a gift, so that it can be recorded anew. The other steps stay.
import {type Ability, type Action, can, type Reader, type Tx} from '#core'
import {invalidField} from '#lib'
import {withdrawSignatures} from '#services/from-paper'
import type {ReasonInput} from './gift.fields.ts'
import {gifts, isRuledOnPaper} from './gift.store.ts'
import {giftSubject} from './gift.ts'
import type {GiftTable} from './tables.ts'

export const giftSteps = ['sending', 'ruling', 'settlement', 'withdrawal'] as const
type Step = (typeof giftSteps)[number]

const unsettled = {outcome: null, settledOn: null, settledWords: null}
const emptied = {
  sending: {sentUpOn: null, sentUpTo: null, sentUpLetter: null},
  ruling: {ruling: null, rulingWords: null, decidedOn: null, decidedByName: null},
  settlement: unsettled,
  withdrawal: {},
}

/** A step is taken back by those who may record it, so HR never undoes what the governor ruled on screen. */
export async function mistakableSteps(db: Reader, ability: Ability, gift: GiftTable): Promise<Step[]> {
  const may = (action: Action<'Gift'>) => can(ability, action, giftSubject, gift)
  if (gift.state === 'withdrawn') return gift.accountId && may('report') ? ['withdrawal'] : []
  const steps: Step[] = []
  if (gift.sentUpOn && may('record')) steps.push('sending')
  if (gift.ruling && (may('decide') || (may('record') && (await isRuledOnPaper(db, gift.id))))) steps.push('ruling')
  if (gift.outcome && gift.outcome !== 'kept' && may('settle')) steps.push('settlement')
  return steps
}

export async function takeBackStep(tx: Tx, id: string, {step, reason, version}: ReasonInput & {step: Step}) {
  const gift = await gifts.lockForUpdate(tx, id, 'read', version)
  if (!(await mistakableSteps(tx.db, tx.ability, gift)).includes(step)) throw invalidField('step', 'form.choiceUnknown')
  const changes = {...emptied[step], ...(step === 'ruling' && gift.outcome === 'kept' && unsettled)}
  const {ruling, outcome} = {...gift, ...changes}
  const state = ruling === null ? 'reported' : outcome === null ? 'decided' : 'closed'
  await gifts.change(tx, gift, {...changes, state}, 'taken-back', {reason})
  if (step === 'ruling') await withdrawSignatures(tx, {subjectId: id})
}
