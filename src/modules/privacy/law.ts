// The numbers of the law on personal data, and the province whose office answers for them.

import type {Deps, Reader} from '#core'
import {notFound} from '#lib'
import {namedNumbers, provinceUnit} from '#modules/compliance'

const numbers = {
  answerDays: {rule: 'data-protection/access-in-30-days', name: 'days'},
  noticeHours: {rule: 'data-protection/breach-in-72-hours', name: 'noticeHours'},
  lateDays: {rule: 'data-protection/breach-in-72-hours', name: 'days'},
} as const

export const lawOf = (deps: Pick<Deps, 'modules'>, db: Reader) => namedNumbers(deps, db, numbers)

/** @throws Refusal not-found: the installation has no units yet */
export async function ownProvince(db: Reader): Promise<string> {
  const id = await provinceUnit(db)
  if (id === null) throw notFound()
  return id
}
