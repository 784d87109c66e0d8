import type {Ability} from '#core'
import {cacheFor} from '#lib'
import type {PanelsFor} from '#web'
import {periodsOfPage} from './calendar-duty/periods.ts'
import {catalogueOf} from './catalogue.ts'
import {awaitsCheck} from './check.store.ts'
import {marksOf} from './follow-up/follow-up.store.ts'
import {type Reading, readingOf, resultItem} from './reading.ts'
import {citationOf, mendOf} from './result.page.ts'
import {pressing} from './result.ts'
import {type Knowable, mostOfRecords, type OfRecords, type ResultRow, resultsOfRecords} from './result-list.store.ts'
import {ruleSubjectsOf} from './rule-subject.ts'
import {visibleResults} from './visible-results.store.ts'

const knowable = cacheFor<Ability, Knowable>(50)

/** For up to this many other records, results that are in order are shown singly; for more, only their number. */
const fewOthers = 6

/**
 * The results of a record, for its own page: first those that need action; those that do not concern it are left out.
 * Results of other records on the page, such as the people in an order, appear with their names.
 */
export const resultsPanel: PanelsFor = async (deps, {ability}, of, lang) => {
  const {db, modules} = deps
  const ruleSubjects = ruleSubjectsOf(modules)
  const own = ruleSubjects.filter(({record}) => record === of.subject).map(({subject}) => subject.name)
  const known = (subjects: readonly string[]) =>
    knowable(ability, `${subjects} ${catalogueOf(deps).stamp}`, () => ({
      subjects,
      visible: visibleResults(db, deps, ability, subjects),
    }))
  // subjects of the same kind of record find their records in the same way
  const within = [...Map.groupBy(ruleSubjects, ({record}) => record).values()].flatMap((alike) => {
    const ids = alike[0]?.within?.(db, of)
    return ids ? [{known: known(alike.map(({subject}) => subject.name)), ids}] : []
  })
  const queries: OfRecords[] = [...(own.length > 0 ? [{known: known(own), ids: of.id}] : []), ...within]
  for (const {subject, record, duty} of ruleSubjects)
    for (const ids of duty && record === of.subject ? await periodsOfPage(deps, duty, of.id) : [])
      queries.push({known: known([subject.name]), ids})
  if (queries.length === 0) return []
  const rows = await resultsOfRecords(db, queries)
  const awaited = (rows.length > 0 || own.length === 0) && (await awaitsCheck(db, queries))
  if (rows.length === 0 && !awaited) return []
  const reading = readingOf(deps, ability, lang)
  const breaches = rows.filter(({outcome}) => outcome === 'breached')
  const marks = await marksOf(db, breaches, deps.clock.today())
  const items = rows.map((row) => ({...panelItem(reading, row, own), exceptedUntil: marks(row).exceptedUntil}))
  // on another record's page, only results that need action
  const pageless = ruleSubjects.flatMap(({subject, hasNoPage}) => (hasNoPage ? subject.name : []))
  const concerned = items.filter(({outcome, of: whom, record}) =>
    whom === null || own.length === 0 || pageless.includes(record.subject)
      ? outcome !== 'not-applicable'
      : pressing.includes(outcome),
  )
  const inOrder = concerned.filter(({outcome, of: whom}) => whom !== null && outcome === 'met')
  const listed = inOrder.length > fewOthers ? concerned.filter((row) => !inOrder.includes(row)) : concerned
  const more = rows.length === mostOfRecords
  const model = {
    // a matter's page has a second panel, for its consumer's dispute
    anchor: `law-${of.subject}`,
    lines: listed,
    folded: listed.filter(({isMet}) => isMet).length,
    met: more ? 0 : concerned.length - listed.length,
    open: concerned.filter(({outcome}) => pressing.includes(outcome)).length,
    others: items.filter(({outcome, of: whom}) => whom === null && outcome === 'not-applicable').length,
    more,
    awaited,
  }
  return [{view: 'compliance/result/_panel', model, tab: 'overview'}]
}

/**
 * Results that need action show their source and where to correct the record; what is in order is summed up in one
 * sentence.
 */
function panelItem(reading: Reading, row: ResultRow, own: readonly string[]) {
  const item = resultItem(reading, row)
  const rule = reading.catalogue.rules.get(row.ruleId)
  const open = rule !== undefined && pressing.includes(row.outcome)
  const {instrument, clause} = rule && open ? citationOf(rule, reading) : {instrument: null, clause: null}
  const mend = open ? mendOf(reading, rule, row).mend : null
  // Subjects with `mayMend` are corrected by the buttons of their own page, where a link to that page adds nothing.
  const {mayMend, duty} = reading.judged.get(row.subject) ?? {}
  const leadsToThisPage =
    own.includes(row.subject) && mayMend && (duty ? duty.recordHref === null : mend?.href === item.record.href)
  return {
    ...item,
    of: own.includes(row.subject) ? null : row.label,
    isMet: row.outcome === 'met',
    said: item.sentence ?? item.rule.title,
    citation: clause === null ? instrument : `${instrument} ${clause}`,
    mend: leadsToThisPage ? null : mend,
  }
}
