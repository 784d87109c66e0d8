import type {PanelLoader} from '#web'
import {hasPendingRecheck} from './check.store.ts'
import {loadFollowUpStatusLookup} from './follow-up/follow-up.store.ts'
import {findCheckedRecordsForPage} from './page-records.ts'
import {findResultResolutionLink} from './resolving-form.ts'
import {buildCitationView} from './result.page.ts'
import {actionableOutcomes, resultNeedsAction} from './result.ts'
import {maxResultsOnRecordPage, type ResultRow, resultsOfRecords} from './result-list.store.ts'
import {buildResultItem, buildResultViewContext, type ResultViewContext} from './result-view.ts'
import {listRuleSubjects} from './rule-subject.ts'

/**
 * A record's compliance panel also shows results of related records, such as the people in a personnel order. This is
 * the maximum number of their compliant results that are listed one by one. Above it, only the count is shown.
 */
const maxListedMetResults = 6

/** If a panel has more unmet results than this, it folds the finished and the repeated results. */
const maxUnfoldedResults = 3

/**
 * Finds the results that a long panel folds: breaches that leave nothing to do, and all but the latest result of a
 * recurring duty with the same outcome.
 */
function findEarlierResults(rows: readonly ResultRow[]): Set<ResultRow> {
  const unmet = rows.filter(({outcome}) => actionableOutcomes.includes(outcome))
  if (unmet.length <= maxUnfoldedResults) return new Set()
  const open = unmet.filter(resultNeedsAction).toSorted((a, b) => (a.dueOn ?? '').localeCompare(b.dueOn ?? ''))
  const latest = new Map(open.map((row) => [[row.ruleId, row.subject, row.subjectId, row.outcome].join(' '), row]))
  const shown = new Set(latest.values())
  return new Set(unmet.filter((row) => !shown.has(row)))
}

/**
 * Builds the compliance panel of a record's page. Results that need action come first, and non-applicable results are
 * omitted. Results of related records, such as the people in an order, appear with their names.
 */
export const resultsPanel: PanelLoader = async (deps, caller, of, lang) => {
  const {ability} = caller
  const {db, modules} = deps
  const ruleSubjects = listRuleSubjects(modules)
  const {own, queries} = await findCheckedRecordsForPage(deps, ability, of)
  if (queries.length === 0) return []
  const rows = await resultsOfRecords(db, queries)
  const awaited = (rows.length > 0 || own.length === 0) && (await hasPendingRecheck(db, queries))
  if (rows.length === 0 && !awaited) return []
  const reading = buildResultViewContext(deps, ability, lang)
  const breaches = rows.filter(({outcome}) => outcome === 'breached')
  const marks = await loadFollowUpStatusLookup(db, breaches, deps.clock.today())
  const pageHref = reading.records.get(of.subject)?.href?.(of.id)
  const earlier = findEarlierResults(rows)
  const items = await Array.fromAsync(rows, async (row) => {
    const {mend} = await findResultResolutionLink(deps, caller, reading, row)
    return {
      ...buildResultPanelItem(reading, row, own),
      mend: mend?.href === pageHref ? null : mend,
      exceptedUntil: marks(row).exceptedUntil,
      isEarlier: earlier.has(row),
    }
  })
  // The panel also shows the compliance results of related records. If such a record has its own page, list only its
  // results that need action.
  const pageless = ruleSubjects.flatMap(({subject, hasNoPage}) => (hasNoPage ? subject.name : []))
  const concerned = items.filter(({outcome, of: whom, record}) =>
    whom === null || own.length === 0 || pageless.includes(record.subject)
      ? outcome !== 'not-applicable'
      : actionableOutcomes.includes(outcome),
  )
  const inOrder = concerned.filter(({outcome, of: whom}) => whom !== null && outcome === 'met')
  const listed = inOrder.length > maxListedMetResults ? concerned.filter((row) => !inOrder.includes(row)) : concerned
  const more = rows.length === maxResultsOnRecordPage
  const model = {
    // The HTML anchor includes the record type to keep it unique. One page can have two compliance panels, such as
    // those of a complaint and of its consumer dispute.
    anchor: `law-${of.subject}`,
    lines: listed,
    earlier: earlier.size,
    folded: listed.filter(({isMet}) => isMet).length,
    met: more ? 0 : concerned.length - listed.length,
    open: rows.filter(resultNeedsAction).length,
    others: items.filter(({outcome, of: whom}) => whom === null && outcome === 'not-applicable').length,
    more,
    awaited,
  }
  return [{view: 'compliance/result/_panel', model, tab: 'overview', isBookkeeping: true}]
}

/** Describes one result for a record's page. A breached, due or undecided result also gets its legal citation. */
export function buildResultPanelItem(reading: ResultViewContext, row: ResultRow, own: readonly string[]) {
  const item = buildResultItem(reading, row)
  const rule = reading.catalogue.rules.get(row.ruleId)
  const open = rule !== undefined && actionableOutcomes.includes(row.outcome)
  const {instrument, clause} = rule && open ? buildCitationView(rule, reading) : {instrument: null, clause: null}
  return {
    ...item,
    of: own.includes(row.subject) ? null : row.label,
    // A record can have several results under one rule, for example one per year. This label tells them apart.
    occurrenceLabel: own.includes(row.subject) && row.occurrence !== '' ? row.label : null,
    isMet: row.outcome === 'met',
    said: item.sentence ?? item.heading,
    citation: clause === null ? instrument : `${instrument} ${clause}`,
  }
}
