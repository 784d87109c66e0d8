// The forms that assign a docket's case officers and authorised readers. Investigators are added and removed only by
// their appointment orders.

import {conflict} from '#lib'
import {renewAbilities} from '#services/accounts'
import {addYears} from '#thai'
import * as ask from '../../step/ask.ts'
import type {At} from '../../step/step.ts'
import {concernsOf, isBarred, isSame} from '../concern.ts'
import {duties} from '../docket.store.ts'
import {secondReader} from '../docket.ts'
import {watchingAccounts} from '../guard.store.ts'
import {endDuty, giveDuty, guard} from '../guard.ts'
import {lockDocket} from '../lock.ts'
import type {DutyTable, Somebody} from '../tables.ts'
import {dutiesToAdmit} from './people.store.ts'
import {peopleForm, problem, rowAmong} from './people.ts'
import {askWhom, requireEditable, type Whom, whoIs, whomProblems} from './whom.ts'

export const isLapsed = ({untilOn}: DutyTable, today: string): boolean => untilOn !== null && untilOn < today

const unfit = (at: At, input: Whom, duty: DutyTable['duty']) =>
  whomProblems(at, input, async (person, field) => {
    const [why] = await concernsOf(at, at, [person])
    if (why) return problem(field, 'concerned', {name: person.name, why})
    const hasIt = at.duties.some(
      (existing) => existing.duty === duty && isSame(existing, person) && !isLapsed(existing, at.today),
    )
    return hasIt && problem(field, 'assignedAlready', {name: person.name})
  })

export const assignment = peopleForm({
  name: 'assignment',
  path: 'duties/new',
  by: 'assign',
  asks: (at) => askWhom(at, ['hr-officer']),
  problems: (at, input) => unfit(at, input, 'officer'),
  act: async (tx, at, input) => giveDuty(tx, at, (await whoIs(at, input)) as Somebody, 'officer'),
})

/**
 * Whether the committee secretary may be needed to verify scans, because the chief auditor manages the case or is
 * barred from it.
 */
const needsLastComparer = async (at: At): Promise<boolean> =>
  at.docket.desk === secondReader ||
  (await watchingAccounts(at.db, at.today)).some((one) => one.holds.includes(secondReader) && isBarred(at, one))

export const reader = peopleForm({
  name: 'reader',
  path: 'readers/new',
  by: 'assign',
  asks: async (at) => ({
    ...(await askWhom(at, [
      'chief-auditor',
      'auditor',
      // These roles can verify a scan while the usual verifier is away.
      'head-of-office',
      'deputy-governor',
      'governor',
      ...((await needsLastComparer(at)) ? (['committee-secretary'] as const) : []),
    ])),
    letter: ask.text(120, {width: 'medium'}),
    untilOn: ask.day(),
  }),
  async problems(at, input) {
    const {untilOn = at.today} = input
    const last = addYears(at.today, 1)
    const isWithin = untilOn >= at.today && untilOn <= last
    return [...(await unfit(at, input, 'reader')), ...(isWithin ? [] : [problem('untilOn', 'within', {last})])]
  },
  async act(tx, at, {letter, untilOn, ...input}) {
    for (const duty of at.duties) if (isLapsed(duty, at.today)) await endDuty(tx, at, duty)
    const person = (await whoIs(at, input)) as Somebody
    await giveDuty(tx, await lockDocket(tx, at.docket.id), {...person, letter, untilOn}, 'reader')
  },
})

export const ending = peopleForm({
  name: 'ending',
  path: 'duties/:row/end',
  by: 'assign',
  about: ({duties, row}) => rowAmong(duties, row).name,
  asks: () => ({reason: ask.lines(1000, {label: 'dockets.field.reason'})}),
  async act(tx, at, {reason}) {
    const duty = rowAmong(at.duties, at.row)
    if (duty.duty === 'investigator') throw conflict('dockets.problem.byOrder')
    await endDuty(tx, at, duty, reason)
    await requireEditable(tx, at)
  },
})

/**
 * The form that confirms an assignee's account. It applies to all of that person's dockets under this case manager,
 * because an officer may have hundreds.
 */
export const admission = peopleForm({
  name: 'admission',
  path: 'duties/:row/admission',
  by: 'assign',
  about: ({duties, row}) => rowAmong(duties, row).name,
  asks: () => ({reason: ask.text(240, {label: 'dockets.field.checked'})}),
  async act(tx, {docket, row}, {reason}) {
    const here = await dutiesToAdmit(tx.db, tx.ability, {docketId: docket.id})
    const {accountId} = here.find(({id}) => id === row) ?? {}
    if (!accountId) throw conflict('dockets.problem.nothingToAdmit')
    for (const {id, docketId} of await dutiesToAdmit(tx.db, tx.ability, {accountId})) {
      const {unitId} = (await lockDocket(tx, docketId)).docket
      await duties.change(tx, await duties.locked(tx, id, null), {accountId, restedOn: null}, 'admitted', {
        unitId,
        reason,
      })
      await guard(tx, docketId)
    }
    await renewAbilities(tx)
  },
})
