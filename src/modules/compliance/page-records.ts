import type {Ability, Deps} from '#core'
import {createObjectCache} from '#lib'
import {listDisplayedDutyPeriodIds} from './calendar-duty/periods.ts'
import {currentRuleCatalogue} from './catalogue.ts'
import type {ResultRecordFilter, ResultVisibilityFilter} from './result-list.store.ts'
import {listRuleSubjects} from './rule-subject.ts'
import {buildVisibleResultsCondition} from './visible-results.store.ts'

const visibilityCache = createObjectCache<Ability, ResultVisibilityFilter>(50)

/**
 * Finds the records whose compliance results are shown on one record's page. These are the record itself, its child
 * records, and the periods of its recurring duties. In the result, `own` lists the names under which rules check the
 * record itself.
 */
export async function findCheckedRecordsForPage(deps: Deps, ability: Ability, of: {subject: string; id: string}) {
  const {db, modules} = deps
  const ruleSubjects = listRuleSubjects(modules)
  const own = ruleSubjects.filter(({record}) => record === of.subject).map(({subject}) => subject.name)
  const known = (subjects: readonly string[]) =>
    visibilityCache(ability, `${subjects} ${currentRuleCatalogue(deps).stamp}`, () => ({
      subjects,
      visible: buildVisibleResultsCondition(db, deps, ability, subjects),
    }))
  // Also include results for the records contained in the page's record, which `within` finds. Several rule subjects
  // can check the same record type. They all have the same `within`, so call it only once per type.
  const within = [...Map.groupBy(ruleSubjects, ({record}) => record).values()].flatMap((alike) => {
    const ids = alike[0]?.within?.(db, of)
    return ids ? [{known: known(alike.map(({subject}) => subject.name)), ids}] : []
  })
  const queries: ResultRecordFilter[] = [...(own.length > 0 ? [{known: known(own), ids: of.id}] : []), ...within]
  for (const {subject, record, duty} of ruleSubjects)
    for (const ids of duty && record === of.subject ? await listDisplayedDutyPeriodIds(deps, duty, of.id) : [])
      queries.push({known: known([subject.name]), ids})
  return {own, queries}
}
