import type {Deps, Reader} from '#core'
import {deadlines} from '#modules/compliance'

const rules = {notify: 'anti-corruption/post-change-notified', giveUp: 'anti-corruption/interests-given-up'}
const gift = (name: string) => ({rule: 'prime-minister/gift-reported', name})
const numbers = {
  customaryBaht: gift('baht'),
  reportDays: gift('days'),
  yearsAfterLeaving: {rule: rules.notify, name: 'yearsAfterLeaving'},
  giveUpDays: {rule: rules.giveUp, name: 'days'},
}

export const postChangeDeadlines = (deps: Deps, db: Reader) => deadlines(deps, db, rules)

/**
 * Returns a function that reads a legal limit on gifts or interests, such as an amount or number of days, as in force
 * on a date.
 */
export const giftLaw = async (deps: Pick<Deps, 'modules' | 'clock' | 'officeLaw'>, db: Reader) =>
  (await deadlines(deps, db, {}, numbers)).number

export type GiftLaw = Awaited<ReturnType<typeof giftLaw>>
