import type {Deps, Reader} from '#core'
import {loadRuleDeadlines} from '#modules/compliance'

const rules = {notify: 'anti-corruption/post-change-notified', giveUp: 'anti-corruption/interests-given-up'}
const giftRuleParameter = (name: string) => ({rule: 'prime-minister/gift-reported', name})
const ruleParameters = {
  customaryBaht: giftRuleParameter('baht'),
  reportDays: giftRuleParameter('days'),
  yearsAfterLeaving: {rule: rules.notify, name: 'yearsAfterLeaving'},
  giveUpDays: {rule: rules.giveUp, name: 'days'},
}

export const loadPositionChangeDeadlines = (deps: Deps, db: Reader) => loadRuleDeadlines(deps, db, rules)

/**
 * Returns a function that reads a legal limit on gifts or interests, such as an amount or number of days, as in force
 * on a date.
 */
export const loadGiftLaw = async (deps: Pick<Deps, 'modules' | 'clock' | 'officeLaw'>, db: Reader) =>
  (await loadRuleDeadlines(deps, db, {}, ruleParameters)).number

export type GiftLaw = Awaited<ReturnType<typeof loadGiftLaw>>
