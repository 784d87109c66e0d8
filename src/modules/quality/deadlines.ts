// The deadlines of preparation steps and improvement actions.

import {type Caller, cached, can} from '#core'
import {pluckIds} from '#lib'
import {listOpenAuditUnits} from '#modules/audit'
import {literalMessage} from '#services/briefing'
import type {DeadlineList} from '#services/tasks'
import {summariseAsOneLine} from '#services/tasks'
import {addMonths, type Day} from '#thai'
import {assessmentPath, assessmentsPath} from './assessment/assessment.ts'
import {listDueCycleSteps} from './cycle/cycle.store.ts'
import type {CycleStepTable} from './cycle/tables.ts'
import {listDatedOpenImprovements} from './improvement/improvement.store.ts'
import {improvementPath, improvementsPath} from './improvement/improvement.ts'

type Owned = {unitId: string; ownerId: string | null; dueOn: Day}

/** Work goes to its owner. The chief audit executive has what is overdue or has no owner. */
const isOwedBy = ({actor, ability}: Caller, {unitId, ownerId, dueOn}: Owned, today: Day): boolean =>
  (ownerId !== null && ownerId === actor.officialId && can(ability, 'improve', 'ImprovementAction', {unitId})) ||
  ((ownerId === null || dueOn < today) && can(ability, 'plan', 'ImprovementAction', {unitId}))

const summariseCount = (list: string, href: string, late: readonly Owned[]) =>
  summariseAsOneLine(list, href, late.length)

const listComingSteps = cached(async (db, today: Day) =>
  listDueCycleSteps(db, pluckIds(await listOpenAuditUnits(db)), addMonths(today, 1)),
)

/** A preparation step is on the list from a month before its due date. */
export const preparationStepDeadlines: DeadlineList<CycleStepTable> = {
  list: ({db, clock}) => listComingSteps(db, clock.today()),
  toTasks: ({clock}, caller, open) =>
    open
      .filter((step) => isOwedBy(caller, step, clock.today()))
      .map(({id, assessmentId, name, dueOn}) => ({
        label: {key: 'quality.tile.steps'},
        about: literalMessage(name),
        href: assessmentPath(assessmentId),
        form: `${assessmentPath(assessmentId)}/steps/${id}`,
        dueOn,
      })),
  summariseOverdue: (_, {ability}, overdue) =>
    summariseCount(
      'quality.handover.steps',
      assessmentsPath,
      overdue.filter(({unitId}) => can(ability, 'inspect', 'QualityAssessment', {unitId})),
    ),
}

export const improvementDeadlines: DeadlineList<Owned & {id: string; remedy: string}> = {
  list: ({db}) => listDatedOpenImprovements(db),
  toTasks: ({clock}, caller, open) =>
    open
      .filter((row) => isOwedBy(caller, row, clock.today()))
      .map(({id, remedy, dueOn}) => ({
        label: {key: 'quality.tile.late'},
        about: literalMessage(remedy),
        href: improvementPath(id),
        form: `${improvementPath(id)}/follow-ups/new`,
        record: id,
        dueOn,
      })),
  summariseOverdue: (_, {ability}, overdue) =>
    summariseCount(
      'quality.lateImprovements',
      improvementsPath,
      overdue.filter((row) => can(ability, 'read', 'ImprovementAction', row)),
    ),
}
