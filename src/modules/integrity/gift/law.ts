import type {Deps, Reader} from '#core'
import {deadlines, namedNumbers} from '#modules/compliance'

const rules = {notify: 'anti-corruption/post-change-notified', giveUp: 'anti-corruption/interests-given-up'}
const gift = (name: string) => ({rule: 'prime-minister/gift-reported', name})

export const postChangeDeadlines = (deps: Deps, db: Reader) => deadlines(deps, db, rules)

/** The numbers of the law on gifts and interests, each as it is in force on a day. */
export const giftLaw = (deps: Pick<Deps, 'modules'>, db: Reader) =>
  namedNumbers(deps, db, {
    customaryBaht: gift('baht'),
    reportDays: gift('days'),
    yearsAfterLeaving: {rule: rules.notify, name: 'yearsAfterLeaving'},
    giveUpDays: {rule: rules.giveUp, name: 'days'},
  })

export type GiftLaw = Awaited<ReturnType<typeof giftLaw>>
