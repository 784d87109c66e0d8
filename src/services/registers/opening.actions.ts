// During setup, records the last number that the office issued on paper in each register.
import type {Reader, Tx} from '#core'
import {invalidField} from '#lib'
import type {Day} from '#thai'
import {ensureRegisterKind} from './number.actions.ts'
import {continueRegisterNumberingAfter} from './register.actions.ts'
import {findRegisterForYear, hasRegisterEntries, lockRegister} from './register.store.ts'
import {defaultRegisterKinds, registerYear} from './register.ts'

/** Lists this year's default registers that have not issued a number yet. */
export async function listUnusedRegisters(db: Reader, provinceId: string | null, today: Day) {
  const unused = []
  for (const kind of defaultRegisterKinds) {
    const register = provinceId
      ? await findRegisterForYear(db, {provinceId, code: kind.code}, registerYear(today))
      : undefined
    const {lastNumber = 0, version = 0} = register ?? {}
    if (!register || !(await hasRegisterEntries(db, register.id))) unused.push({...kind, lastNumber, version})
  }
  return unused
}

/**
 * Sets the last number issued on paper for one of this year's registers.
 * @throws Refusal invalid at `field` if the register has already issued numbers, or a higher number is recorded
 */
export async function setInitialRegisterNumber(
  tx: Tx,
  provinceId: string,
  {code, lastNumber, field}: {code: string; lastNumber: number; field: string},
): Promise<void> {
  tx.require('open', 'Register', {unitId: provinceId})
  const register = await lockRegister(tx.db, await ensureRegisterKind(tx, {provinceId, code}), registerYear(tx.today))
  if (await hasRegisterEntries(tx.db, register.id)) throw invalidField(field, 'register.problem.inUse')
  await continueRegisterNumberingAfter(tx, register, lastNumber, field)
}
