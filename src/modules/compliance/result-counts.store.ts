import type {Ability, Reader} from '#core'
import type {RuleCatalogueDeps} from './catalogue.ts'
import {countVisibleCurrentResults, loadCachedResultCounts} from './current-counts.store.ts'
import {countOfficialResults, officialRuleSubjectName} from './official-counts.store.ts'
import {noUnitFilterValue, type ResultCount} from './result.ts'
import type {ResultListQuery} from './result-list.store.ts'
import {buildVisibleCurrentResultsCondition, ResultIdsCondition} from './visible-results.store.ts'

/** Counts the results that the user may see. The same rule, unit and outcome can appear in more than one row. */
export async function countVisibleResults(db: Reader, deps: RuleCatalogueDeps, ability: Ability) {
  const few = await buildVisibleCurrentResultsCondition(db, deps, ability)
  if (few instanceof ResultIdsCondition) return loadCachedResultCounts(db, few)
  const ofOfficials = await countOfficialResults(db, deps, ability)
  const withoutSubject = ofOfficials ? officialRuleSubjectName : ''
  const others = await countVisibleCurrentResults(db, deps, ability, {withoutSubject})
  return [...(ofOfficials ?? []), ...others.filter(({subject}) => subject !== withoutSubject)]
}

/** A filter for counts. Text search, `progress` and `oncePerRecord` are not supported. */
type CountFilter = Omit<ResultListQuery, 'text' | 'progress' | 'oncePerRecord'>

export const filterResultCounts = (
  counts: readonly ResultCount[],
  {outcome, missed, rules: among, unit, subject}: CountFilter,
): ResultCount[] =>
  counts
    .filter((each) => outcome === undefined || each.outcome === outcome)
    .filter((each) => missed === undefined || Boolean(each.missed) === (missed === 'yes'))
    .filter((each) => among === undefined || among.includes(each.ruleId))
    .filter((each) => unit === undefined || (each.unitId ?? noUnitFilterValue) === unit)
    .filter((each) => subject === undefined || each.subject === subject)

export const sumResultCounts = (counts: readonly ResultCount[], filter: CountFilter): number =>
  filterResultCounts(counts, filter).reduce((sum, {count}) => sum + count, 0)
