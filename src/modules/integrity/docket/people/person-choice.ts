// Form fields for choosing a person, either from a list of likely accounts or from the personnel register.
import type {Role, Tx} from '#core'
import {conflict, type Problem} from '#lib'
import * as ask from '../../step/ask.ts'
import type {DocketStepContext} from '../../step/step.ts'
import {isSameDocketPerson} from '../concern.ts'
import type {Dossier} from '../dossier.ts'
import {findOpenAccountIdOfOfficial, listDocketOfficeHolders} from '../guard.store.ts'
import {refreshDocketAccess} from '../guard.ts'
import type {PersonReference} from '../tables.ts'
import {listAccountsWithRoles} from './people.store.ts'
import {buildDocketFieldError} from './people.ts'

export const officialLookupContext = ({db, docket, today}: DocketStepContext) => ({
  db,
  provinceId: docket.unitId,
  day: today,
})

/**
 * Builds the form fields for choosing a person, by account or as an official. The account choices are the users who
 * hold one of `roles`, plus the people in `others`.
 */
export async function buildPersonChoiceFields(
  at: DocketStepContext,
  roles: readonly Role[],
  others: readonly PersonReference[] = [],
  isOffered = (_: PersonReference) => true,
) {
  const all = [...(await listAccountsWithRoles(at.db, roles, at.today)), ...others]
  const people = all.filter(
    (one, place) => one.accountId !== null && all.findIndex((each) => isSameDocketPerson(each, one)) === place,
  )
  const chosen = ask.optionalSingleChoice(
    people.filter(isOffered).map(({accountId, name}) => ({value: accountId ?? '', label: name})),
    {label: 'dockets.field.account'},
  )
  const personOf = (id: string | null): PersonReference | null => people.find(({accountId}) => accountId === id) ?? null
  return {
    account: {widget: chosen.widget, schema: chosen.schema.transform(personOf), say: () => null},
    official: ask.optionalOfficialPickerQuestion(officialLookupContext(at), {label: 'dockets.field.official'}),
  }
}

export type PersonChoice = Partial<ask.StepAnswers<Awaited<ReturnType<typeof buildPersonChoiceFields>>>>

export async function resolveChosenPerson(
  {db}: DocketStepContext,
  {account, official}: PersonChoice,
): Promise<PersonReference | null> {
  if (account) return {accountId: account.accountId, officialId: account.officialId, name: account.name}
  if (!official) return null
  return {
    officialId: official.officialId,
    name: official.name,
    accountId: await findOpenAccountIdOfOfficial(db, official.officialId),
  }
}

/**
 * Validates that the user chose either an account or an official, but not both. It then runs the extra check `against`
 * on that person, passing the name of the field to show any error at.
 */
export async function validateChosenPerson(
  at: DocketStepContext,
  input: PersonChoice,
  against: (person: PersonReference, field: string) => Promise<Problem | false> | Problem | false,
): Promise<Problem[]> {
  if (input.account === undefined || input.official === undefined) return []
  const person = await resolveChosenPerson(at, input)
  if (!person || (input.account && input.official)) return [buildDocketFieldError('account', 'onePerson')]
  return [(await against(person, input.account ? 'account' : 'official')) || []].flat()
}

export const listPotentialDocketReaders = async (at: DocketStepContext): Promise<PersonReference[]> => [
  ...(await listDocketOfficeHolders(at.db, at.today)),
  ...at.duties,
]

/**
 * Checks that a change leaves the docket with a case manager or officer, who could at least refer it elsewhere.
 * @throws Refusal conflict
 */
export function assertDocketStillStaffed(before: Dossier, {docket, duties}: Dossier): void {
  const hasOfficer = duties.some(({duty, accountId, restedOn}) => duty === 'officer' && accountId && !restedOn)
  const loses = before.docket.desk !== null || before.duties.length > duties.length
  if (docket.desk === null && !hasOfficer && loses) throw conflict('dockets.problem.nobodyLeft')
}

export const refreshAccessAndAssertStaffed = async (tx: Tx, at: DocketStepContext) =>
  assertDocketStillStaffed(at, await refreshDocketAccess(tx, at.docket.id))
