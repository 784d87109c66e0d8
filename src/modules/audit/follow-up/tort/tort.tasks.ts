// The next step of each open tort case.

import {type Ability, can, canSome, type Deps} from '#core'
import {listOverdueDeadlines, summariseAsOneLine, type Task} from '#services/tasks'
import type {Day} from '#thai'
import {loadTeamCheck, type OpenWork, selectDeadlines} from '../../tasks/open-work.ts'
import {listUnretiredAuditors} from '../../tasks/tasks.store.ts'
import {listAllOpenTorts, type TortSummary} from './tort.store.ts'
import {hasDamage, tortPath, tortStages, tortsPath} from './tort.ts'

type OpenTort = TortSummary & {dueOn: Day | null}

/** Damage that has no case yet is visible only to those who may also inspect its finding. */
const mayRead = (ability: Ability, tort: OpenTort) =>
  can(ability, 'read', 'TortCase', {unitId: tort.unitId, findingId: tort.id, auditorId: tort.auditorId}) &&
  (tort.caseId !== null || can(ability, 'inspect', 'Finding', tort))

export const tortWork: OpenWork<OpenTort> = {
  list: ({db, clock}) => listAllOpenTorts(db, clock.today()),

  /**
   * A case's task is shown to the auditor in charge. If the case has not been opened yet, the task is shown to the team
   * that raised the finding, or to all auditors if the finding has no engagement. The chief audit executive also sees
   * cases that are unassigned or overdue, or whose auditor has a conflict of interest or has left.
   */
  async toTasks(deps, caller, all) {
    const {
      ability,
      actor: {officialId},
    } = caller
    const today = deps.clock.today()
    const open = all.filter((tort) => mayRead(ability, tort))
    const onTeam = await loadTeamCheck(deps, caller)
    const hasOthers =
      canSome(ability, 'lead', 'Engagement') && open.some(({auditorId}) => auditorId && auditorId !== officialId)
    const present = hasOthers ? await listUnretiredAuditors(deps.db, {today}) : null
    return open.flatMap((tort): Task | [] => {
      const {id, unitId, title, auditorId, dueOn} = tort
      const watches = can(ability, 'settle', 'TortCase', tort) && (auditorId === null || (dueOn && dueOn < today))
      const isOwn = tort.caseId === null ? onTeam(tort.engagementId) : auditorId !== null && auditorId === officialId
      const reassigns = can(ability, 'reassign', 'TortCase', {unitId, findingId: id})
      const hasLeft = auditorId !== null && present?.every((auditor) => auditor.id !== auditorId)
      if (!isOwn && !watches && !reassigns && !hasLeft) return []
      const [step, ...otherSteps] = tort.next && hasDamage(tort) ? tortStages[tort.next] : []
      // A tort case that has not been opened yet has no auditor in charge. Whoever makes its first entry takes charge, so
      // check the permission as if this user already were in charge.
      const inCharge = {unitId, findingId: id, auditorId: tort.caseId ? auditorId : officialId}
      const records = isOwn && !reassigns && can(ability, 'edit', 'TortCase', inCharge)
      return {
        label: {key: 'myWork.tort'},
        about: hasLeft
          ? {key: 'auditHandover.tort', values: {title}}
          : {key: reassigns ? 'myWork.tortReassign' : 'myWork.tortNext', values: {title, next: tort.next ?? 'closing'}},
        href: tortPath(id),
        ...(records && step && otherSteps.length === 0 && {form: `${tortPath(id)}/steps/new/${step}`}),
        dueOn,
        secret: true,
      }
    })
  },

  /** Gives only the number, because the briefing is printed and a case concerns the liability of named people. */
  summariseOverdue(_, {ability}, overdue) {
    const {length: count} = overdue.filter((tort) => mayRead(ability, tort))
    return summariseAsOneLine('myWork.late.tort', tortsPath, count)
  },
}

export const countOverdueTorts = async (deps: Deps, ability: Ability): Promise<number> =>
  (await listOverdueDeadlines(deps, selectDeadlines(tortWork))).filter((tort) => mayRead(ability, tort)).length
