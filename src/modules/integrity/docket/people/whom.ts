// Form fields for choosing a person, either from a list of likely accounts or from the personnel register.
import type {Role, Tx} from '#core'
import {conflict, type Problem} from '#lib'
import * as ask from '../../step/ask.ts'
import type {At} from '../../step/step.ts'
import {isSame} from '../concern.ts'
import type {Dossier} from '../dossier.ts'
import {accountOfOfficial, watchersOn} from '../guard.store.ts'
import {guard} from '../guard.ts'
import type {Somebody} from '../tables.ts'
import {accountsHolding} from './people.store.ts'
import {problem} from './people.ts'

export const inRegister = ({db, docket, today}: At) => ({db, provinceId: docket.unitId, day: today})

/** Builds the fields for choosing a person. The list offers the holders of `roles`, and `others`. */
export async function askWhom(at: At, roles: readonly Role[], others: readonly Somebody[] = []) {
  const all = [...(await accountsHolding(at.db, roles, at.today)), ...others]
  const people = all.filter(
    (one, place) => one.accountId !== null && all.findIndex((each) => isSame(each, one)) === place,
  )
  const chosen = ask.optionalOne(
    people.map(({accountId, name}) => ({value: accountId ?? '', label: name})),
    {label: 'dockets.field.account'},
  )
  const personOf = (id: string | null): Somebody | null => people.find(({accountId}) => accountId === id) ?? null
  return {
    account: {widget: chosen.widget, schema: chosen.schema.transform(personOf), say: () => null},
    official: ask.optionalOfficial(inRegister(at), {label: 'dockets.field.official'}),
  }
}

export type Whom = Partial<ask.Answers<Awaited<ReturnType<typeof askWhom>>>>

export async function whoIs({db}: At, {account, official}: Whom): Promise<Somebody | null> {
  if (account) return {accountId: account.accountId, officialId: account.officialId, name: account.name}
  if (!official) return null
  return {
    officialId: official.officialId,
    name: official.name,
    accountId: await accountOfOfficial(db, official.officialId),
  }
}

/**
 * Validates that exactly one person was chosen. `against` checks that person further, and reports at the field in which
 * they were chosen.
 */
export async function whomProblems(
  at: At,
  input: Whom,
  against: (person: Somebody, field: string) => Promise<Problem | false> | Problem | false,
): Promise<Problem[]> {
  if (input.account === undefined || input.official === undefined) return []
  const person = await whoIs(at, input)
  if (!person || (input.account && input.official)) return [problem('account', 'onePerson')]
  return [(await against(person, input.account ? 'account' : 'official')) || []].flat()
}

export const reaching = async (at: At): Promise<Somebody[]> => [...(await watchersOn(at.db, at.today)), ...at.duties]

/**
 * Checks that a change leaves the docket with a case manager or officer, who could at least refer it elsewhere.
 * @throws Refusal conflict
 */
export function requireKeeper(before: Dossier, {docket, duties}: Dossier): void {
  const hasOfficer = duties.some(({duty, accountId, restedOn}) => duty === 'officer' && accountId && !restedOn)
  const loses = before.docket.desk !== null || before.duties.length > duties.length
  if (docket.desk === null && !hasOfficer && loses) throw conflict('dockets.problem.nobodyLeft')
}

export const requireEditable = async (tx: Tx, at: At) => requireKeeper(at, await guard(tx, at.docket.id))
