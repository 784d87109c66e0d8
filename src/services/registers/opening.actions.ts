// The last numbers that the office gave on paper, entered for all registers at once when it begins.
import type {Reader, Tx} from '#core'
import {invalidField} from '#lib'
import type {Day} from '#thai'
import {kindOf} from './number.actions.ts'
import {beginAfter} from './register.actions.ts'
import {hasNumbers, lockRegister, registerOf} from './register.store.ts'
import {firstKinds, registerYear} from './register.ts'

/** This year's registers of the usual kinds that have given no number yet. */
export async function unusedRegisters(db: Reader, provinceId: string | null, today: Day) {
  const unused = []
  for (const kind of firstKinds) {
    const register = provinceId ? await registerOf(db, {provinceId, code: kind.code}, registerYear(today)) : undefined
    const {lastNumber = 0, version = 0} = register ?? {}
    if (!register || !(await hasNumbers(db, register.id))) unused.push({...kind, lastNumber, version})
  }
  return unused
}

/** @throws Refusal invalid at `field` when the register has given numbers, or a higher one is recorded */
export async function openRegister(
  tx: Tx,
  provinceId: string,
  {code, lastNumber, field}: {code: string; lastNumber: number; field: string},
): Promise<void> {
  tx.require('open', 'Register', {unitId: provinceId})
  const register = await lockRegister(tx.db, await kindOf(tx, {provinceId, code}), registerYear(tx.today))
  if (await hasNumbers(tx.db, register.id)) throw invalidField(field, 'register.problem.inUse')
  await beginAfter(tx, register, lastNumber, field)
}
