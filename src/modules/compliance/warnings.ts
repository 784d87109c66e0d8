// Builds the compliance warnings shown to the person who is asked to sign a record. There is a warning for each rule
// that the record or one of its parts breaches. The proposer also learns which rules could not be decided.
import {type Module, SqlCondition} from '#core'
import {formatRuleWarning} from '#services/approvals'
import {formatDay} from '#thai'
import {awaitsOnlySignature} from './awaited-signature.ts'
import {hasPendingRecheck} from './check.store.ts'
import {loadCheckContext} from './check.ts'
import {type CheckContext, listRulesToCheck, loadFactsForCheck} from './check-steps.ts'
import {evaluateRecords} from './evaluate-records.ts'
import {loadFollowUpStatusLookup} from './follow-up/follow-up.store.ts'
import {findCheckedRecordsForPage} from './page-records.ts'
import {buildResultPanelItem} from './panel.ts'
import {type EvaluatedResult, resultRecordUnitId} from './result.ts'
import {maxResultsOnRecordPage, type ResultRecordFilter, type ResultRow, resultsOfRecords} from './result-list.store.ts'
import {buildResultViewContext, canSeeRuleValues, rebuildEvaluationFromResult} from './result-view.ts'
import {buildVisibleResultsCondition} from './visible-results.store.ts'
import {filterVisibleResults, resolveRecordIds} from './warnings.store.ts'

const isWarning = ({outcome}: EvaluatedResult): boolean => outcome === 'breached' || outcome === 'undecided'

const withoutFilter = (query: ResultRecordFilter): ResultRecordFilter => ({
  ...query,
  known: {...query.known, visible: new SqlCondition('(1 = 1)', [])},
})

export const recordWarnings: NonNullable<Module['recordWarnings']> = async (deps, caller, record, options) => {
  const {lang, isUnfiltered, isForProposer, matter} = options
  const {own, queries} = await findCheckedRecordsForPage(deps, caller.ability, record)
  if (queries.length === 0) return []
  const check = await loadCheckContext(deps, caller)
  const found = (await currentResults(check, isUnfiltered ? queries.map(withoutFilter) : queries)).filter(isWarning)
  const rows = found.filter(
    (row) =>
      (row.outcome === 'breached' || isForProposer) &&
      !awaitsOnlySignature(deps.modules, rebuildEvaluationFromResult(row), matter),
  )
  const reading = buildResultViewContext(deps, caller.ability, lang)
  const {t} = reading
  const marks = await loadFollowUpStatusLookup(
    deps.db,
    rows.filter(({outcome}) => outcome === 'breached'),
    check.asOf,
  )
  const warnings = rows.map((row) => {
    const {outcomeName, of, heading, sentence, citation, doubt} = buildResultPanelItem(reading, row, own)
    const {exceptedUntil} = marks(row)
    const exception = exceptedUntil && t('compliance.panel.excepted', {day: formatDay(exceptedUntil, lang, 'long')})
    // The title of an undecided rule states what is required. It is quoted, so that it does not read as a claim. The
    // explanation of missing data begins with the name of the outcome.
    const statement = row.outcome === 'breached' ? heading : `“${heading}”: ${sentence ?? t(`outcome.${outcomeName}`)}`
    const parts = {statement, name: of, note: [citation, doubt, exception].filter(Boolean).join('; ')}
    const text = formatRuleWarning([parts], t)
    const {subject, subjectId, ruleId} = row
    return {
      text,
      parts,
      // A breach is stated without values, and an undecided result is never stored.
      result: {subject, subjectId, ruleId, unitId: resultRecordUnitId(row), textWithoutValues: text},
      isSecret: reading.judged.get(row.subject)?.secret === true,
    }
  })
  return found.length < maxResultsOnRecordPage || rows.length === 0
    ? warnings
    : [...warnings, {text: t('compliance.panel.more'), isSecret: false}]
}

export const filterVisibleComplianceWarnings: NonNullable<Module['visibleWarnings']> = async (
  deps,
  ability,
  stored,
) => {
  const results = stored.flatMap(({result, ...warning}) => (result ? [{...result, ...warning}] : []))
  const visible = buildVisibleResultsCondition(
    deps.db,
    deps,
    ability,
    results.map(({subject}) => subject),
  )
  const reading = buildResultViewContext(deps, ability, 'th')
  return (await filterVisibleResults(deps.db, visible, results)).map((result) => {
    const rule = reading.catalogue.rules.get(result.ruleId)
    const text = rule && canSeeRuleValues(reading, rule, result) ? result.text : result.textWithoutValues
    return {text, isSecret: result.isSecret, parts: result.parts}
  })
}

/**
 * Returns up-to-date results for the records. If the stored results may be outdated, the records are evaluated
 * immediately, because a printout cannot wait for the background check.
 */
async function currentResults(check: CheckContext, queries: ResultRecordFilter[]): Promise<ResultRow[]> {
  const {deps, asOf, before, law} = check
  const isSameLaw = Object.entries(law).every(([ruleId, fingerprint]) => before.law[ruleId] === fingerprint)
  if (before.asOf === asOf && isSameLaw && !(await hasPendingRecheck(deps.db, queries)))
    return resultsOfRecords(deps.db, queries)
  const found = (await Array.fromAsync(queries, (query) => findWarnings(check, query))).flat()
  return found
    .sort((a, b) => a.urgency - b.urgency || a.subjectId.localeCompare(b.subjectId) || a.ruleId.localeCompare(b.ruleId))
    .slice(0, maxResultsOnRecordPage)
    .map((each) => ({...each, id: '', since: asOf, asOf, judgedAt: deps.clock.now(), unitName: null}))
}

const batchSize = 200

/**
 * Evaluates the compliance rules for records without storing anything, and returns the warnings that the user may see.
 */
async function findWarnings(check: CheckContext, query: ResultRecordFilter): Promise<EvaluatedResult[]> {
  const {deps} = check
  const ids = await resolveRecordIds(deps.db, query)
  const found: EvaluatedResult[] = []
  for (const ruleSubject of check.subjects.filter(({subject}) => query.known.subjects.includes(subject.name))) {
    const rules = listRulesToCheck(check, ruleSubject)
    if (rules.length === 0) continue
    for (let from = 0; from < ids.length; from += batchSize) {
      const records = await loadFactsForCheck(check, deps, ruleSubject, {ids: ids.slice(from, from + batchSize)})
      found.push(...(await evaluateRecords(check, ruleSubject, rules, records)).filter(isWarning))
    }
  }
  return filterVisibleResults(deps.db, query.known.visible, found)
}
