// Links breaches to the audit findings that are raised from them. The form and the finding belong to the audit module.
import {type Ability, canSome, type Deps, insertMany, recordKinds, type Tx, visible} from '#core'
import type {Rule} from '#core/rules'
import {newId} from '#lib'
import type {Lang} from '#thai'
import {withQuery} from '#web'
import {listResults, resultById} from '../result-list.store.ts'
import {parseResultFilter, type ResultQueryParams, toResultListQuery} from '../result-list.ts'
import {buildResultItem, buildResultViewContext} from '../result-view.ts'
import {buildVisibleResultsCondition} from '../visible-results.store.ts'
import {breachCoveredByExceptionCondition, loadFollowUpStatusLookup} from './follow-up.store.ts'
import {pickResultKey} from './follow-up.ts'
import {isSecretResult} from './record.store.ts'
import type {ResultKey} from './tables.ts'

export const findingFromResultsPath = '/audit/findings/from-results'
export const maxBreachesPerFinding = 500

export const findingFromResultsHref = (ability: Ability, query: [string, string][]): string | null =>
  canSome(ability, 'draft', 'Finding') ? withQuery(findingFromResultsPath, query) : null

/**
 * Loads the breaches for a new finding, selected by the list's filter or by `id`. Secret results are excluded, because
 * a finding has other readers.
 */
export async function loadBreachesForNewFinding(deps: Deps, ability: Ability, query: ResultQueryParams, lang: Lang) {
  const {db} = deps
  const today = deps.clock.today()
  const reading = buildResultViewContext(deps, ability, lang)
  const known = buildVisibleResultsCondition(db, deps, ability)
  const filter = parseResultFilter({...query, outcome: 'breached'}, reading.catalogue)
  const among = filter.excepted ? breachCoveredByExceptionCondition(known, today) : known
  const found = query.id
    ? [await resultById(db, known, String(query.id))]
    : await listResults(db, among, toResultListQuery(filter, deps), {
        from: null,
        limit: maxBreachesPerFinding,
      })
  const rows = []
  for (const row of found) if (row?.outcome === 'breached' && !(await isSecretResult(deps, row))) rows.push(row)
  const marks = await loadFollowUpStatusLookup(db, rows, today)
  return rows.map((row) => {
    const {citation, remedy} = reading.catalogue.rules.get(row.ruleId) as Rule
    return {...buildResultItem(reading, row), ...marks(row), ...pickResultKey(row), citation, remedy: remedy[lang]}
  })
}

/**
 * Records that an audit finding was raised from these compliance results. Nothing is added to the results' history,
 * because users who may read that history may not be allowed to know of a draft finding.
 */
export async function linkResultsToFinding({db}: Tx, findingId: string, results: readonly ResultKey[]): Promise<void> {
  const rows = results.map((result) => ({id: newId(), ...pickResultKey(result), findingId}))
  await insertMany(db, 'resultFinding', rows)
}

export async function listFindingsOfResult(
  deps: Deps,
  ability: Ability,
  {subject, subjectId, ruleId, occurrence}: ResultKey,
) {
  if (!canSome(ability, 'inspect', 'Finding')) return []
  const rows = await deps.db
    .selectFrom('resultFinding')
    .innerJoin('finding', 'finding.id', 'resultFinding.findingId')
    .select(['finding.id', 'finding.title'])
    .where((where) => where.and({subject, subjectId, ruleId}))
    // An empty `occurrence` means that the finding was raised when the record had a single result for this rule,
    // instead of one for each repetition of the duty. Such a finding applies to all repetitions.
    .where('occurrence', 'in', [occurrence, ''])
    .where('finding.state', '<>', 'withdrawn')
    .where(visible(ability, 'inspect', 'Finding', 'finding'))
    .execute()
  return rows.map(({id, title}) => ({title, href: recordKinds(deps).get('Finding')?.href?.(id) ?? null}))
}
