// The audits of this year's approved plan whose first month has begun, and for which no engagement has been opened.
import {can} from '#core'
import {readJson} from '#lib'
import type {DeadlineList} from '#services/tasks'
import {fiscalYearOf} from '#thai'
import {engagementsPath} from '../fieldwork/engagement/engagement.ts'
import {listAllUnopenedPlanItems} from '../fieldwork/engagement/engagement-list.store.ts'
import {firstPlannedMonth} from '../planning/plan/plan-staff.store.ts'
import type {Dated} from './open-work.ts'

type UnopenedAudit = Dated<Awaited<ReturnType<typeof listAllUnopenedPlanItems>>[number]>

/** A plan names months and not days, so opening the audit is due by the end of its first month. */
export const unopenedAudits: DeadlineList<UnopenedAudit> = {
  async list({db, clock}) {
    const today = clock.today()
    const year = fiscalYearOf(today)
    return (await listAllUnopenedPlanItems(db, year)).flatMap((item) => {
      const month = firstPlannedMonth(year, readJson(item.months))
      return month && month.fromDay <= today ? {...item, dueOn: month.toDay} : []
    })
  },

  toTasks: async (_, {ability}, open) =>
    open
      .filter(({planId: id, unitId}) => can(ability, 'lead', 'Engagement', {id, unitId}))
      .map(({lineageId, what, dueOn}) => ({
        label: {key: 'myWork.openPlanned'},
        about: {key: 'myWork.within', values: {title: what}},
        href: `${engagementsPath}/planned/${lineageId}/preparation`,
        dueOn,
      })),
}
