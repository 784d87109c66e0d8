// The docket responsibilities that a departing official hands over. A case manager's dockets belong to the office, so
// they need no handover.
import {type Ability, can} from '#core'
import {conflict} from '#lib'
import type {ResponsibilityHolder, ResponsibilityKind} from '#services/handover'
import type {Day} from '#thai'
import {appointIdentityCustodian, listIdentityCustodianCandidates} from '../../complainant/complainant.actions.ts'
import {buildStepContext} from '../../step/step-write.ts'
import {loadDossiers} from '../docket.store.ts'
import {docketPath, docketSubject} from '../docket.ts'
import type {Dossier} from '../dossier.ts'
import {isSameDocketPerson} from '../guard.ts'
import {lockDocketForAction} from '../lock.ts'
import {assignOfficerForm, endAssignmentForm} from './duty.actions.ts'
import {listDocketsAssignedTo} from './people.store.ts'
import {throwIfProblems} from './people.ts'

type Duty = Awaited<ReturnType<typeof listDocketsAssignedTo>>[number]

const docketsWhere =
  (
    matches: (duty: Duty, context: {dossier: Dossier; holder: ResponsibilityHolder; day: Day}) => boolean,
  ): ResponsibilityKind['of'] =>
  async (db, holder, day) => {
    const rows = await listDocketsAssignedTo(db, holder)
    const dossiers = await loadDossiers(db, [...new Map(rows.map((row) => [row.id, row])).values()])
    return dossiers
      .filter((dossier) => rows.some((row) => row.id === dossier.docket.id && matches(row, {dossier, holder, day})))
      .map(({docket, bars}) => {
        const isKeeper = (ability: Ability) =>
          can(ability, 'assign', docketSubject, docket) && !bars.some((bar) => can(ability, 'heed', 'DocketBar', bar))
        const {id, reference} = docket
        return {id, label: reference, href: docketPath(id), mayRead: isKeeper, mayPass: isKeeper, secret: true}
      })
  }

const caseOfficer: ResponsibilityKind = {
  label: 'dockets.handover.officer',
  columns: ['docket_duty.official_id', 'docket_duty.account_id'],
  // A case officer's assignments end automatically on the night after the officer leaves. Include such an ended
  // assignment if the docket has no other officer, because the docket still needs a successor.
  of: docketsWhere(
    ({duty, endedOn}, {dossier, day}) =>
      duty === 'officer' &&
      (endedOn === null || (endedOn >= day && dossier.duties.every((each) => each.duty !== 'officer'))),
  ),
  async pass(tx, {id, from, to, reason}, deps) {
    const locked = async (row = '') => ({
      ...buildStepContext(tx, deps, await lockDocketForAction(tx, id, 'assign')),
      row,
    })
    const at = await locked()
    const dutyOf = (who: ResponsibilityHolder) =>
      at.duties.find((each) => each.duty === 'officer' && isSameDocketPerson(each, who))
    if (!dutyOf(to!)) {
      const whom = {account: to, official: null}
      throwIfProblems((await assignOfficerForm.problems?.(at, whom)) ?? [])
      await assignOfficerForm.act(tx, at, whom)
    }
    const own = dutyOf(from)
    if (own) await endAssignmentForm.act(tx, await locked(own.id), {reason})
  },
}

const custodian: ResponsibilityKind = {
  label: 'dockets.handover.custodian',
  columns: ['custodian.account_id'],
  of: docketsWhere(({custodianId}, {holder}) => custodianId !== null && custodianId === holder.accountId),
  async pass(tx, {id, to}) {
    const candidates = listIdentityCustodianCandidates(await lockDocketForAction(tx, id, 'assign'), tx.actor.accountId)
    const [accountId] = candidates.find(([each]) => each === to?.accountId) ?? []
    if (!accountId) throw conflict('dockets.problem.cannotGuard')
    await appointIdentityCustodian(tx, id, accountId)
  },
}

const caseDutyByOrder: ResponsibilityKind = {
  label: 'dockets.handover.byOrder',
  columns: [],
  of: docketsWhere(
    ({duty, endedOn, untilOn}, {day}) => duty !== 'officer' && endedOn === null && (untilOn ?? day) >= day,
  ),
}

/**
 * The docket responsibilities that a departing official passes to a successor. `caseOfficer` must come first, because
 * only someone already assigned to a docket can become the custodian of its complainant's identity.
 */
export const responsibilities = {caseOfficer, custodian, caseDutyByOrder}
