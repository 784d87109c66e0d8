import type {Deps, Work} from '#core'
import {type Holder, letterRegister, takeNumber} from '#services/registers'
import {readSetting} from '#services/settings'

/** The next number of the outgoing letters, as written on the paper. HR keeps that register, so the label names no matter. */
export async function takeLetterNumber(work: Work, deps: Deps, provinceId: string, holder: Omit<Holder, 'on'>) {
  const register = {provinceId, code: letterRegister}
  const {number} = await takeNumber(work, deps, register, {manner: 'next'}, {...holder, on: work.today})
  return `${await readSetting(work.db, 'centre.letterPrefix', work.today)}/${number}`
}
