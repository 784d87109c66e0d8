// Who may have signed a leave form.

import type {Deps, Tx} from '#core'
import {officePower} from '#services/approvals'
import {noteSignature, type Power, type Typing, typingIn} from '#services/from-paper'
import {namedOfficials} from '../official/signers.ts'
import {directoryOn} from '../unit/unit-directory.ts'
import {officeOver} from './approver.ts'
import {leaveOfPath} from './leave.ts'
import {peopleOf} from './person.store.ts'
import {unitAtDecision} from './person.ts'
import type {LeaveTable} from './tables.ts'
import {approvingUnit} from './waiting.ts'

type Placed = Pick<LeaveTable, 'officialId' | 'approver' | 'signedAs'> & {unitId: string}

const levels = ['head', 'above', 'governor', 'department'] as const

/**
 * The signer must have the power that is claimed for him, or a higher one. Whether that was enough is for the rule on
 * delegation to say, which also reports a signer who is recorded as having none.
 */
export async function leavePower(typing: Typing, {officialId, unitId, approver, signedAs}: Placed): Promise<Power> {
  const directory = await directoryOn(typing.db)
  const claimed = signedAs === null || signedAs === 'none' ? approver : signedAs
  const unitIds = levels.slice(levels.indexOf(claimed)).map((approver) => approvingUnit({approver, unitId}, directory))
  const powers = [...new Set(unitIds)]
    .flatMap((id) => directory.get(id ?? '') ?? [])
    .map((unit) => {
      const offices = unit.kind === 'province' ? (['governor', 'deputy-governor'] as const) : [officeOver(unit)]
      return officePower(typing, {offices, unitId: unit.id, matter: 'leave'})
    })
  return {
    holders: async (day) => (await Promise.all(powers.map(({holders}) => holders(day)))).flat(),
    agencyId: powers[0]?.agencyId,
    isOutside: claimed === 'department' && approver === 'department',
    allowsPowerless: signedAs === 'none',
    concerned: await namedOfficials(typing.db, [officialId]),
    about: {subject: 'OfficialLeaveTotal', subjectId: officialId, href: leaveOfPath(officialId)},
  }
}

type Decided = Placed &
  Pick<LeaveTable, 'id' | 'fromDay' | 'toDay' | 'decidedOn' | 'decidedByName'> & {cancelFrom?: string | null}

/** A second person is shown the days, but not the kind, which may be an illness. @throws Refusal invalid at `field` */
export async function noteApprover(tx: Tx, deps: Deps, leave: Decided, outcome = 'approve', field = 'decidedByName') {
  const days = (['fromDay', 'toDay', 'cancelFrom'] as const).flatMap((name) => {
    const day = leave[name]
    return day ? {label: `leave.field.${name}`, value: {key: 'paperComparison.day', values: {day}}} : []
  })
  const facts = [...days, {label: 'leave.field.outcome', value: {key: `leave.outcome.${outcome}`}}]
  const unitId = unitAtDecision((await peopleOf(tx.db, [leave.officialId])).get(leave.officialId)!, leave.decidedOn)
  const power = {...(await leavePower(typingIn(tx, deps), {...leave, unitId})), facts}
  // the answer to a cancellation is a signature of its own
  const on = {subjectId: leave.id, unitId: leave.unitId, partId: leave.cancelFrom ? leave.id : null}
  const paper = {doneOn: leave.decidedOn ?? tx.today, signer: leave.decidedByName, paperNumber: null}
  await noteSignature(tx, deps, 'leave-decided', on, paper, {power, field})
}
