import type {Deps, Reader} from '#core'
import {namedNumbers} from '#modules/compliance'

const gift = (name: string) => ({rule: 'prime-minister/gift-reported', name})
const notice = (name: string) => ({rule: 'anti-corruption/post-change-notified', name})

/** The numbers of the law on gifts and interests, each as it is in force on a day. */
export const giftLaw = (deps: Pick<Deps, 'modules'>, db: Reader) =>
  namedNumbers(deps, db, {
    customaryBaht: gift('baht'),
    reportDays: gift('days'),
    noticeDays: notice('days'),
    yearsAfterLeaving: notice('yearsAfterLeaving'),
    giveUpDays: {rule: 'anti-corruption/interests-given-up', name: 'days'},
  })

export type GiftLaw = Awaited<ReturnType<typeof giftLaw>>
