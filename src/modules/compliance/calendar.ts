// Adds legal deadlines to the calendars of users whose role is responsible for meeting them. There is one entry per
// compliance rule and date. It does not reveal which records are due, or how many.

import {type Caller, type Deps, hasRole} from '#core'
import type {CalendarEntry, CalendarRange} from '#services/calendar'
import {withQuery} from '#web'
import {compliancePaths} from './addresses.ts'
import {currentRuleCatalogue} from './catalogue.ts'
import {listUpcomingRuleDeadlines} from './result-list.store.ts'
import {listRuleSubjects} from './rule-subject.ts'
import {buildVisibleResultsCondition} from './visible-results.store.ts'

export async function listLegalDeadlineEntries(
  deps: Deps,
  {actor, ability}: Caller,
  days: CalendarRange,
): Promise<CalendarEntry[]> {
  const ownSubjects = listRuleSubjects(deps.modules).filter(
    ({keeper, secret}) => !secret && keeper && hasRole(actor, keeper),
  )
  if (ownSubjects.length === 0) return []
  const subjects = ownSubjects.map(({subject}) => subject.name)
  const {rules} = currentRuleCatalogue(deps)
  const found = await listUpcomingRuleDeadlines(
    deps.db,
    buildVisibleResultsCondition(deps.db, deps, ability, subjects),
    days.to,
  )
  return found.flatMap(({ruleId, day}): CalendarEntry[] => {
    const rule = rules.get(ruleId)
    if (!rule || day === null) return []
    const href = withQuery(compliancePaths.results, [['rule', ruleId]])
    const key = `law-${ruleId.replaceAll('/', '-')}-${day}`
    const titled = (title: string) => ({key: 'calendar.law', values: {title}})
    return [{key, kind: 'deadline', label: titled(rule.title.th), english: titled(rule.title.en), href, day}]
  })
}
