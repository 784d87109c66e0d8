// The forms that assign a docket's case officers and authorised readers. Investigators are added and removed only by
// their appointment orders.

import {conflict} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import {addYears} from '#thai'
import * as ask from '../../step/ask.ts'
import type {DocketStepContext} from '../../step/step.ts'
import {isBarredFromDocket, isSameDocketPerson, loadDocketExclusionReasons} from '../concern.ts'
import {docketAssignmentWriter} from '../docket.store.ts'
import {fallbackCaseManagerRole} from '../docket.ts'
import {listOfficeHolderAccounts} from '../guard.store.ts'
import {assignPersonToDocket, endDocketAssignment, refreshDocketAccess} from '../guard.ts'
import {lockDocket} from '../lock.ts'
import type {DocketAssignmentTable, PersonReference} from '../tables.ts'
import {listAssignmentsWithUnconfirmedAccount} from './people.store.ts'
import {buildDocketFieldError, defineDocketPeopleForm, requireRowInList} from './people.ts'
import {
  buildPersonChoiceFields,
  type PersonChoice,
  refreshAccessAndAssertStaffed,
  resolveChosenPerson,
  validateChosenPerson,
} from './person-choice.ts'

export const isDocketAssignmentExpired = ({untilOn}: DocketAssignmentTable, today: string): boolean =>
  untilOn !== null && untilOn < today

const validateAssignee = (at: DocketStepContext, input: PersonChoice, duty: DocketAssignmentTable['duty']) =>
  validateChosenPerson(at, input, async (person, field) => {
    const [why] = await loadDocketExclusionReasons(at, at, [person])
    if (why) return buildDocketFieldError(field, 'concerned', {name: person.name, why})
    const hasIt = at.duties.some(
      (existing) =>
        existing.duty === duty &&
        isSameDocketPerson(existing, person) &&
        !isDocketAssignmentExpired(existing, at.today),
    )
    return hasIt && buildDocketFieldError(field, 'assignedAlready', {name: person.name})
  })

export const assignOfficerForm = defineDocketPeopleForm({
  name: 'assignment',
  path: 'duties/new',
  by: 'assign',
  asks: (at) => buildPersonChoiceFields(at, ['hr-officer']),
  problems: (at, input) => validateAssignee(at, input, 'officer'),
  act: async (tx, at, input) =>
    assignPersonToDocket(tx, at, (await resolveChosenPerson(at, input)) as PersonReference, 'officer'),
})

/**
 * Whether the committee secretary may be needed to verify scans, because the chief auditor manages the case or is
 * barred from it.
 */
const needsFallbackVerifier = async (at: DocketStepContext): Promise<boolean> =>
  at.docket.desk === fallbackCaseManagerRole ||
  (await listOfficeHolderAccounts(at.db, at.today)).some(
    (one) => one.holds.includes(fallbackCaseManagerRole) && isBarredFromDocket(at, one),
  )

export const grantDocketReadAccessForm = defineDocketPeopleForm({
  name: 'reader',
  path: 'readers/new',
  by: 'assign',
  asks: async (at) => ({
    ...(await buildPersonChoiceFields(at, [
      'chief-auditor',
      'auditor',
      // Users with the following roles can be given read access so that they can verify a scanned document while the
      // usual verifier is away.
      'head-of-office',
      'deputy-governor',
      'governor',
      ...((await needsFallbackVerifier(at)) ? (['committee-secretary'] as const) : []),
    ])),
    letter: ask.text(120, {width: 'medium'}),
    untilOn: ask.dateQuestion(),
  }),
  async problems(at, input) {
    const {untilOn = at.today} = input
    const last = addYears(at.today, 1)
    const isWithin = untilOn >= at.today && untilOn <= last
    return [
      ...(await validateAssignee(at, input, 'reader')),
      ...(isWithin ? [] : [buildDocketFieldError('untilOn', 'within', {last})]),
    ]
  },
  async act(tx, at, {letter, untilOn, ...input}) {
    for (const duty of at.duties) if (isDocketAssignmentExpired(duty, at.today)) await endDocketAssignment(tx, at, duty)
    const person = (await resolveChosenPerson(at, input)) as PersonReference
    await assignPersonToDocket(tx, await lockDocket(tx, at.docket.id), {...person, letter, untilOn}, 'reader')
  },
})

export const endAssignmentForm = defineDocketPeopleForm({
  name: 'ending',
  path: 'duties/:row/end',
  by: 'assign',
  about: ({duties, row}) => requireRowInList(duties, row).name,
  asks: () => ({reason: ask.multilineTextQuestion(1000, {label: 'dockets.field.reason'})}),
  async act(tx, at, {reason}) {
    const duty = requireRowInList(at.duties, at.row)
    if (duty.duty === 'investigator') throw conflict('dockets.problem.byOrder')
    await endDocketAssignment(tx, at, duty, reason)
    await refreshAccessAndAssertStaffed(tx, at)
  },
})

/**
 * The form on which a case manager confirms that an account really belongs to a person assigned to the docket. One
 * confirmation covers all that person's dockets under this case manager, because an officer may have hundreds.
 */
export const confirmAssigneeAccountForm = defineDocketPeopleForm({
  name: 'admission',
  path: 'duties/:row/admission',
  by: 'assign',
  about: ({duties, row}) => requireRowInList(duties, row).name,
  asks: () => ({reason: ask.text(240, {label: 'dockets.field.checked'})}),
  async act(tx, {docket, row}, {reason}) {
    const here = await listAssignmentsWithUnconfirmedAccount(tx.db, tx.ability, {docketId: docket.id})
    const {accountId} = here.find(({id}) => id === row) ?? {}
    if (!accountId) throw conflict('dockets.problem.nothingToAdmit')
    for (const {id, docketId} of await listAssignmentsWithUnconfirmedAccount(tx.db, tx.ability, {accountId})) {
      const {unitId} = (await lockDocket(tx, docketId)).docket
      await docketAssignmentWriter.change(
        tx,
        await docketAssignmentWriter.locked(tx, id, null),
        {accountId, restedOn: null},
        'admitted',
        {
          unitId,
          reason,
        },
      )
      await refreshDocketAccess(tx, docketId)
    }
    await invalidateAllAbilities(tx)
  },
})
