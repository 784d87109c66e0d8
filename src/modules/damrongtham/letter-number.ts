import type {Deps, Tx} from '#core'
import {type Holder, letterRegister, takeNumber} from '#services/registers'
import {letterPrefix} from '#services/settings'

/** The next number of the outgoing letters, as written on the paper. HR keeps that register, so the label names no matter. */
export async function takeLetterNumber(tx: Tx, deps: Deps, provinceId: string, holder: Omit<Holder, 'on'>) {
  const register = {provinceId, code: letterRegister}
  const {number} = await takeNumber(tx, deps, register, {manner: 'next'}, {...holder, on: tx.today})
  return `${await letterPrefix(tx.db, tx.today)}/${number}`
}
