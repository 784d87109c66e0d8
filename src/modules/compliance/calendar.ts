// Legal deadlines in the calendar of the role responsible for the records. There is one entry for each rule and date,
// which neither names nor counts the records.

import {type Caller, type Deps, hasRole} from '#core'
import type {CalendarEntry, Days} from '#services/calendar'
import {withQuery} from '#web'
import {paths} from './addresses.ts'
import {catalogueOf} from './catalogue.ts'
import {comingDays} from './result-list.store.ts'
import {ruleSubjectsOf} from './rule-subject.ts'
import {visibleResults} from './visible-results.store.ts'

export async function lawEntries(deps: Deps, {actor, ability}: Caller, days: Days): Promise<CalendarEntry[]> {
  const ownSubjects = ruleSubjectsOf(deps.modules).filter(
    ({keeper, secret}) => !secret && keeper && hasRole(actor, keeper),
  )
  if (ownSubjects.length === 0) return []
  const subjects = ownSubjects.map(({subject}) => subject.name)
  const {rules} = catalogueOf(deps)
  const found = await comingDays(deps.db, visibleResults(deps.db, deps, ability, subjects), days.to)
  return found.flatMap(({ruleId, day}): CalendarEntry[] => {
    const rule = rules.get(ruleId)
    if (!rule || day === null) return []
    const href = withQuery(paths.results, [['rule', ruleId]])
    const key = `law-${ruleId.replaceAll('/', '-')}-${day}`
    const titled = (title: string) => ({key: 'calendar.law', values: {title}})
    return [{key, kind: 'deadline', label: titled(rule.title.th), english: titled(rule.title.en), href, day}]
  })
}
