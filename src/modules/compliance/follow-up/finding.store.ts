// Links breaches to the audit findings that are raised from them. The form and the finding belong to the audit module.
import {type Ability, canSome, type Deps, insertMany, recordKinds, type Tx, visible} from '#core'
import type {Rule} from '#core/rules'
import {newId} from '#lib'
import type {Lang} from '#thai'
import {withQuery} from '#web'
import {readingOf, resultItem} from '../reading.ts'
import {listResults, resultById} from '../result-list.store.ts'
import {type Query, readFilter, resultQueryOf} from '../result-list.ts'
import {visibleResults} from '../visible-results.store.ts'
import {exceptedAmong, marksOf} from './follow-up.store.ts'
import {keyOf} from './follow-up.ts'
import {isSecretResult} from './record.store.ts'
import type {ResultKey} from './tables.ts'

export const findingFromResultsPath = '/audit/findings/from-results'
export const maxInFinding = 500

export const findingHref = (ability: Ability, query: [string, string][]): string | null =>
  canSome(ability, 'draft', 'Finding') ? withQuery(findingFromResultsPath, query) : null

/**
 * Loads the breaches for a new finding, selected by the list's filter or by `id`. Secret results are excluded, because
 * a finding has other readers.
 */
export async function breachesForFinding(deps: Deps, ability: Ability, query: Query, lang: Lang) {
  const {db} = deps
  const today = deps.clock.today()
  const reading = readingOf(deps, ability, lang)
  const known = visibleResults(db, deps, ability)
  const filter = readFilter({...query, outcome: 'breached'}, reading.catalogue)
  const among = filter.excepted ? exceptedAmong(known, today) : known
  const found = query.id
    ? [await resultById(db, known, String(query.id))]
    : await listResults(db, among, resultQueryOf(filter, reading.catalogue), {from: null, limit: maxInFinding})
  const rows = []
  for (const row of found) if (row?.outcome === 'breached' && !(await isSecretResult(deps, row))) rows.push(row)
  const marks = await marksOf(db, rows, today)
  return rows.map((row) => {
    const {citation, remedy} = reading.catalogue.rules.get(row.ruleId) as Rule
    return {...resultItem(reading, row), ...marks(row), ...keyOf(row), citation, remedy: remedy[lang]}
  })
}

/**
 * Links results to a finding. Only the finding's own event records this, because readers of a result's history may not
 * be allowed to know of a draft finding.
 */
export async function linkFinding({db}: Tx, findingId: string, results: readonly ResultKey[]): Promise<void> {
  const rows = results.map((result) => ({id: newId(), ...keyOf(result), findingId}))
  await insertMany(db, 'resultFinding', rows)
}

export async function findingsOf(deps: Deps, ability: Ability, {subject, subjectId, ruleId, occurrence}: ResultKey) {
  if (!canSome(ability, 'inspect', 'Finding')) return []
  const rows = await deps.db
    .selectFrom('resultFinding')
    .innerJoin('finding', 'finding.id', 'resultFinding.findingId')
    .select(['finding.id', 'finding.title'])
    .where((where) => where.and({subject, subjectId, ruleId}))
    // A finding that was made before the record had occurrences concerns all of them.
    .where('occurrence', 'in', [occurrence, ''])
    .where('finding.state', '<>', 'withdrawn')
    .where(visible(ability, 'inspect', 'Finding', 'finding'))
    .execute()
  return rows.map(({id, title}) => ({title, href: recordKinds(deps).get('Finding')?.href?.(id) ?? null}))
}
