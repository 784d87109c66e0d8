// The scheduled start and end of an engagement's fieldwork, which its lead auditor owes. A missed date also goes to
// the chief audit executive, who can reschedule the audit.
import {can} from '#core'
import {summariseAsOneLine} from '#services/tasks'
import type {Day} from '#thai'
import {engagementPath, engagementsPath} from '../fieldwork/engagement/engagement.ts'
import {loadTeamCheck, type OpenWork, summariseByPage} from './open-work.ts'
import {listOpenEngagementDates} from './tasks.store.ts'

type Engagement = Awaited<ReturnType<typeof listOpenEngagementDates>>[number]

/** After fieldwork there is no `dueOn`, because the report and each overdue response are deadlines of their own. */
type ScheduledStage = Engagement & {stage: 'begins' | 'fieldwork' | 'response' | 'plain'; dueOn: Day | null}

function withStage(row: Engagement): ScheduledStage {
  const {state, firstDay, lastDay} = row
  if (state === 'planned' || state === 'notified' || state === 'programme-approved')
    return {...row, stage: 'begins', dueOn: firstDay}
  if (state === 'fieldwork') return {...row, stage: state, dueOn: lastDay}
  return {...row, stage: state === 'response' ? state : 'plain', dueOn: null}
}

export const scheduledDates: OpenWork<ScheduledStage> = {
  list: async ({db, clock}) => (await listOpenEngagementDates(db, {today: clock.today()})).map(withStage),

  async toTasks(deps, caller, open) {
    const onTeam = await loadTeamCheck(deps, caller)
    const {ability} = caller
    const isMissed = ({dueOn}: ScheduledStage) => dueOn !== null && dueOn < deps.clock.today()
    return open
      .filter((row) => onTeam(row.id, 'lead') || (isMissed(row) && can(ability, 'lead', 'Engagement', row)))
      .filter((row) => can(ability, 'work', 'Engagement', row))
      .map(({id, title, state, stage, dueOn, responseDueOn, notifiedOn}) => {
        const day = stage === 'response' ? responseDueOn : dueOn
        return {
          label: {key: onTeam(id, 'lead') ? 'myWork.leads' : `myWork.step.${stage}`},
          about: {key: `myWork.stage.${day === null ? 'plain' : stage}`, values: {title, state}},
          href: engagementPath(id),
          dueOn: day,
          isAboutPublic: notifiedOn !== null,
          ...(dueOn === null ? {kind: 'standing' as const} : {verb: {key: `myWork.step.${stage}`}}),
        }
      })
  },

  /** The briefing is printed, so it only counts the audits that have not been announced. */
  summariseOverdue(_, {ability}, overdue) {
    const readable = overdue.filter((row) => can(ability, 'read', 'Engagement', row))
    const announced = readable.filter(({notifiedOn}) => notifiedOn !== null)
    const named = (stage: ScheduledStage['stage'], list: string) =>
      summariseByPage(
        list,
        engagementsPath,
        announced
          .filter((row) => row.stage === stage)
          .map(({id, title, dueOn}) => ({title, href: engagementPath(id), dueOn})),
      )
    return [
      ...named('begins', 'myWork.late.start'),
      ...named('fieldwork', 'myWork.late.fieldwork'),
      ...summariseAsOneLine('myWork.late.start', engagementsPath, readable.length - announced.length),
    ]
  },
}
