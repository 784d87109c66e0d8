// The deadlines and numbers of the law on personal data, and the province whose office answers for them.

import type {Deps, Reader} from '#core'
import {notFound} from '#lib'
import {certain, deadlines, namedNumbers, provinceUnit} from '#modules/compliance'
import type {Day} from '#thai'

const numbers = {
  noticeHours: {rule: 'data-protection/breach-in-72-hours', name: 'noticeHours'},
  lateDays: {rule: 'data-protection/breach-in-72-hours', name: 'days'},
} as const

export const lawOf = (deps: Pick<Deps, 'modules'>, db: Reader) => namedNumbers(deps, db, numbers)

/** The last day for answering a request. The answer throws when the rule gives none, since every request stores one. */
export async function answerDeadline(deps: Deps, db: Reader): Promise<(receivedOn: Day) => Day> {
  const {dueOn} = await deadlines(deps, db, {answer: 'data-protection/access-in-30-days'})
  return (receivedOn) => certain(dueOn('answer', {receivedOn}))
}

/** @throws Refusal not-found: the installation has no units yet */
export async function ownProvince(db: Reader): Promise<string> {
  const id = await provinceUnit(db)
  if (id === null) throw notFound()
  return id
}
