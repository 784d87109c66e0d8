// The look-back page, which compares the results stored on a past date with a new check of that date using today's
// records.

import {canSome, type Deps} from '#core'
import {forbidden} from '#lib'
import {scheduleJob} from '#services/jobs'
import {addDays, addYears, type Day} from '#thai'
import {
  buildPager,
  type Ctx,
  field,
  formGroup,
  parseQueryParams,
  type Routes,
  readPageOffset,
  show,
  withQuery,
} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {complianceCrumbs, compliancePaths} from '../addresses.ts'
import {loadCheckState} from '../check.store.ts'
import {type DayRange, readDateQueryAndBuildForm, validateDateInRange} from '../day-choice.ts'
import {listAsOfCheckDates} from '../day-result.store.ts'
import {pastDateCheckJobName} from '../listener.ts'
import {outcomesByUrgency} from '../result.ts'
import {resultsPageSize} from '../result-list.ts'
import {buildResultViewContext, type ResultViewContext, resultHeading, resultRecordHref} from '../result-view.ts'
import {outcomeHeadings, sumCountsByOutcome} from '../rule.page.ts'
import {buildRecordLookupCondition} from '../visible-results.store.ts'
import {countResultsOnDate} from '../year.store.ts'
import {compareStoredAndRecalculatedResults, pastResultComparisonViews} from './look-back.store.ts'

const lookBackDateRange = (today: Day): DayRange => ({
  name: 'day',
  label: 'lookBack.field.day',
  usual: addDays(today, -1),
  first: addYears(today, -50),
  last: addDays(today, -1),
})

const canRunCheck = ({state}: Ctx) => canSome(state.caller.ability, 'run', 'Check')

export function lookBackRoutes(router: Routes, deps: Deps): void {
  router.get(compliancePaths.lookBack, async (ctx) => {
    const reading = buildResultViewContext(deps, ctx.state.caller.ability, ctx.state.lang)
    const {day, form} = readDateQueryAndBuildForm(ctx, lookBackDateRange(deps.clock.today()))
    const title = reading.t('lookBack.title')
    const page = {
      title,
      crumbs: complianceCrumbs(title, reading.t),
      path: compliancePaths.lookBack,
      asOf: day,
      form,
      mayCheck: canRunCheck(ctx),
    }
    const results = day ? await loadLookBackResults(ctx, deps, reading, day) : {}
    show(ctx, deps, 'compliance/look-back/show', {...page, ...results})
  })
  formGroup(router, deps, {messages: 'lookBack'})('check', {
    postTo: compliancePaths.lookBack,
    load(ctx: Ctx) {
      if (!canRunCheck(ctx)) throw forbidden()
    },
    fields: {day: field.date()},
    check: ({day}) => validateDateInRange(day, lookBackDateRange(deps.clock.today())),
    run: ({db, actor: {accountId}}, _, {day}) =>
      scheduleJob(db, {kind: pastDateCheckJobName, payload: {day}, accountId}),
    redirect: (id) => `/jobs/${id}`,
    flash: null,
  })
}

async function loadLookBackResults(ctx: Ctx, deps: Deps, reading: ResultViewContext, day: Day) {
  const {db} = deps
  const {t, lang, catalogue} = reading
  const visible = buildRecordLookupCondition(db, deps, reading.ability)
  const {firstOn} = await loadCheckState(db)
  const checkedAt = (await listAsOfCheckDates(db)).find((each) => each.day === day)?.checkedAt ?? null
  const hasThen = firstOn !== null && firstOn <= day
  const hasNow = checkedAt !== null
  const possible = pastResultComparisonViews.filter(
    (view) => ({differences: hasThen && hasNow, 'known-then': hasThen, 'known-now': hasNow})[view],
  )
  const filters = readFilters(parseQueryParams(ctx), {view: choiceFilter(pastResultComparisonViews)})
  const view = possible.find((each) => each === filters.view) ?? possible[0]
  const offset = readPageOffset(ctx)
  const rows = view
    ? await compareStoredAndRecalculatedResults(db, visible, day, view, {offset, limit: resultsPageSize + 1})
    : []
  const at = (more: object) => withQuery(compliancePaths.lookBack, {day, view, ...more})
  const next = rows.length > resultsPageSize ? at({from: offset + resultsPageSize}) : null
  const tally = async (title: string, source: 'kept' | 'checked', under: string | null) => ({
    title: t(title),
    href: null,
    under,
    doubt: null,
    counts: sumCountsByOutcome(await countResultsOnDate(db, deps, reading.ability, day, source), reading, null),
  })
  function findHeading({ruleId, knownThen, knownNow}: (typeof rows)[number]) {
    const rule = catalogue.rules.get(ruleId)
    return rule ? resultHeading(rule, view === 'known-then' ? knownThen : knownNow, reading) : ''
  }
  return {
    hasThen,
    hasNow,
    outcomes: outcomeHeadings(outcomesByUrgency, reading),
    tallies: [
      ...(hasThen ? [await tally('lookBack.knownThen', 'kept', null)] : []),
      ...(hasNow ? [await tally('lookBack.knownNow', 'checked', t('lookBack.checkedAt', {checkedAt}))] : []),
    ],
    tabs: possible.map((each) => ({label: t(`lookBack.view.${each}`), href: at({view: each}), current: each === view})),
    items: rows.slice(0, resultsPageSize).map((row) => ({
      ...row,
      href: resultRecordHref(reading, row) ?? compliancePaths.rule(row.ruleId),
      title: catalogue.rules.get(row.ruleId)?.title[lang] ?? '',
      heading: findHeading(row),
    })),
    next,
    pager: buildPager(offset > 0 ? at({}) : null, next),
  }
}
