// The breached and undecided results of a record and its parts, as sentences for whoever is asked to sign the record.
import {type Module, SqlCondition} from '#core'
import {sentenceOf} from '#core/rules'
import {formatDay} from '#thai'
import {awaitsCheck} from './check.store.ts'
import {readCheck} from './check.ts'
import {type Check, factsFor, requestedRules} from './check-steps.ts'
import {marksOf} from './follow-up/follow-up.store.ts'
import {judge} from './judging.ts'
import {recordsOnPage} from './page-records.ts'
import {panelItem} from './panel.ts'
import {evaluationOf, readingOf, seesValues} from './reading.ts'
import {type Found, recordUnitOf} from './result.ts'
import {mostOfRecords, type OfRecords, type ResultRow, resultsOfRecords} from './result-list.store.ts'
import {visibleResults} from './visible-results.store.ts'
import {recordIds, visibleAmong} from './warnings.store.ts'

const isWarning = ({outcome}: Found): boolean => outcome === 'breached' || outcome === 'undecided'

const withoutFilter = (query: OfRecords): OfRecords => ({
  ...query,
  known: {...query.known, visible: new SqlCondition('(1 = 1)', [])},
})

export const recordWarnings: NonNullable<Module['recordWarnings']> = async (deps, caller, record, options) => {
  const {lang, isUnfiltered} = options
  const {own, queries} = await recordsOnPage(deps, caller.ability, record)
  if (queries.length === 0) return []
  const check = await readCheck(deps, caller)
  const rows = (await currentResults(check, isUnfiltered ? queries.map(withoutFilter) : queries)).filter(isWarning)
  const reading = readingOf(deps, caller.ability, lang)
  const {t} = reading
  const marks = await marksOf(
    deps.db,
    rows.filter(({outcome}) => outcome === 'breached'),
    check.asOf,
  )
  const warnings = rows.map((row) => {
    const {outcomeName, of, heading, sentence, citation, doubt} = panelItem(reading, row, own)
    const {exceptedUntil} = marks(row)
    const exception = exceptedUntil && t('compliance.panel.excepted', {day: formatDay(exceptedUntil, lang, 'long')})
    // The heading of an undecided result is the rule's title. Without quotation marks it would read as a fact.
    const title = `“${heading}”`
    const textWith = (values: string | null) =>
      `${t(`outcome.${outcomeName}`)}: ${[of, title, values, citation, doubt, exception].filter(Boolean).join(' · ')}`
    const {subject, subjectId, ruleId} = row
    const definition = reading.catalogue.rules.get(ruleId)
    const explanation = isUnfiltered && definition ? sentenceOf(definition, evaluationOf(row), lang) : sentence
    // The sentence about missing facts begins with the outcome, which the warning has stated already.
    const repeated = `${t(`outcome.${outcomeName}`)} `
    return {
      text: textWith(explanation?.startsWith(repeated) ? explanation.slice(repeated.length) : explanation),
      result: {subject, subjectId, ruleId, unitId: recordUnitOf(row), textWithoutValues: textWith(null)},
      isSecret: reading.judged.get(row.subject)?.secret === true,
    }
  })
  return rows.length < mostOfRecords ? warnings : [...warnings, {text: t('compliance.panel.more'), isSecret: false}]
}

export const visibleWarnings: NonNullable<Module['visibleWarnings']> = async (deps, ability, stored) => {
  const results = stored.flatMap(({result, ...warning}) => (result ? [{...result, ...warning}] : []))
  const visible = visibleResults(
    deps.db,
    deps,
    ability,
    results.map(({subject}) => subject),
  )
  const reading = readingOf(deps, ability, 'th')
  return (await visibleAmong(deps.db, visible, results)).map((result) => {
    const rule = reading.catalogue.rules.get(result.ruleId)
    const text = rule && seesValues(reading, rule, result) ? result.text : result.textWithoutValues
    return {text, isSecret: result.isSecret}
  })
}

/**
 * Returns up-to-date results for the records. If the stored results may be outdated, the records are evaluated
 * immediately, because a printout cannot wait for the background check.
 */
async function currentResults(check: Check, queries: OfRecords[]): Promise<ResultRow[]> {
  const {deps, asOf, before, law} = check
  const isSameLaw = Object.entries(law).every(([ruleId, fingerprint]) => before.law[ruleId] === fingerprint)
  if (before.asOf === asOf && isSameLaw && !(await awaitsCheck(deps.db, queries)))
    return resultsOfRecords(deps.db, queries)
  const found = (await Array.fromAsync(queries, (query) => findWarnings(check, query))).flat()
  return found
    .sort((a, b) => a.urgency - b.urgency || a.subjectId.localeCompare(b.subjectId) || a.ruleId.localeCompare(b.ruleId))
    .slice(0, mostOfRecords)
    .map((each) => ({...each, id: '', since: asOf, asOf, judgedAt: deps.clock.now(), unitName: null}))
}

const batchSize = 200

/** Judges records without storing anything, and returns the warnings that the reader may know of. */
async function findWarnings(check: Check, query: OfRecords): Promise<Found[]> {
  const {deps} = check
  const ids = await recordIds(deps.db, query)
  const found: Found[] = []
  for (const ruleSubject of check.subjects.filter(({subject}) => query.known.subjects.includes(subject.name))) {
    const rules = requestedRules(check, ruleSubject)
    if (rules.length === 0) continue
    for (let from = 0; from < ids.length; from += batchSize) {
      const records = await factsFor(check, deps, ruleSubject, {ids: ids.slice(from, from + batchSize)})
      found.push(...(await judge(check, ruleSubject, rules, records)).filter(isWarning))
    }
  }
  return visibleAmong(deps.db, query.known.visible, found)
}
