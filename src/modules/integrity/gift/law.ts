import type {Deps, Reader} from '#core'
import {loadRuleDeadlines} from '#modules/compliance'

export const giftRuleId = 'prime-minister/gift-reported'
export const positionChangeRules = {
  notify: 'anti-corruption/post-change-notified',
  giveUp: 'anti-corruption/interests-given-up',
}
const giftRuleParameter = (name: string) => ({rule: giftRuleId, name})
const ruleParameters = {
  customaryBaht: giftRuleParameter('baht'),
  reportDays: giftRuleParameter('days'),
  yearsAfterLeaving: {rule: positionChangeRules.notify, name: 'yearsAfterLeaving'},
  giveUpDays: {rule: positionChangeRules.giveUp, name: 'days'},
}

/**
 * Returns a function that reads a legal limit on gifts or interests, such as an amount or number of days, as in force
 * on a date.
 */
export const loadGiftLaw = async (deps: Pick<Deps, 'modules' | 'clock' | 'officeLaw'>, db: Reader) =>
  (await loadRuleDeadlines(deps, db, {}, ruleParameters)).number

export type GiftLaw = Awaited<ReturnType<typeof loadGiftLaw>>
