// The look-back page, which compares the results stored on a past date with a new check of that date using today's
// records.

import {cached, canSome, type Deps} from '#core'
import {forbidden} from '#lib'
import {planJob} from '#services/jobs'
import {listRoutes} from '#services/lists'
import {addDays, addYears, type Day} from '#thai'
import {type Ctx, field, formGroup, pagerOf, queryOf, type Routes, rowsBefore, withQuery} from '#web'
import {crumbsTo, paths} from '../addresses.ts'
import {checkState} from '../check.store.ts'
import {type DayRange, dayChoice, dayProblems} from '../day-choice.ts'
import {checkedDays} from '../day-result.store.ts'
import {checkDayJob} from '../listener.ts'
import {type Reading, readingOf, recordHref, resultHeading} from '../reading.ts'
import {byUrgency} from '../result.ts'
import {pageSize} from '../result-list.ts'
import {outcomeCounts, outcomeHeads} from '../rule.page.ts'
import {visibleResults} from '../visible-results.store.ts'
import {countsOn} from '../year.store.ts'
import {comparedResults, views} from './look-back.store.ts'

const rangeOn = (today: Day): DayRange => ({
  name: 'day',
  label: 'lookBack.field.day',
  usual: addDays(today, -1),
  first: addYears(today, -50),
  last: addDays(today, -1),
})

const mayRun = ({state}: Ctx) => canSome(state.caller.ability, 'run', 'Check')

export function lookBackRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: paths.lookBack,
    view: 'compliance/look-back/show',
    async page(ctx) {
      const reading = readingOf(deps, ctx.state.caller.ability, ctx.state.lang)
      const {day, form} = dayChoice(ctx, rangeOn(deps.clock.today()))
      const title = reading.t('lookBack.title')
      const page = {
        title,
        crumbs: crumbsTo(title, reading.t),
        path: paths.lookBack,
        asOf: day,
        form,
        mayCheck: mayRun(ctx),
      }
      const results = day ? await resultsOn(ctx, deps, reading, day) : {}
      return {...page, ...results}
    },
  })
  formGroup(router, deps, {messages: 'lookBack'})('check', {
    postTo: paths.lookBack,
    load(ctx: Ctx) {
      if (!mayRun(ctx)) throw forbidden()
    },
    fields: {day: field.date()},
    check: ({day}) => dayProblems(day, rangeOn(deps.clock.today())),
    run: ({db, actor: {accountId}}, _, {day}) => planJob(db, {kind: checkDayJob, payload: {day}, accountId}),
    redirect: (id) => `/jobs/${id}`,
    flash: null,
  })
}

const cachedCountsOn = cached(countsOn)

async function resultsOn(ctx: Ctx, deps: Deps, reading: Reading, day: Day) {
  const {db} = deps
  const {t, lang, catalogue} = reading
  const visible = visibleResults(db, deps, reading.ability)
  const {firstOn} = await checkState(db)
  const checkedAt = (await checkedDays(db)).find((each) => each.day === day)?.checkedAt ?? null
  const hasThen = firstOn !== null && firstOn <= day
  const hasNow = checkedAt !== null
  const possible = views.filter(
    (view) => ({differences: hasThen && hasNow, 'known-then': hasThen, 'known-now': hasNow})[view],
  )
  const view = possible.find((each) => each === queryOf(ctx).view) ?? possible[0]
  const offset = rowsBefore(ctx)
  const rows = view ? await comparedResults(db, visible, day, view, {offset, limit: pageSize + 1}) : []
  const at = (more: object) => withQuery(paths.lookBack, {day, view, ...more})
  const next = rows.length > pageSize ? at({from: offset + pageSize}) : null
  const tally = async (title: string, source: 'kept' | 'checked', under: string | null) => ({
    title: t(title),
    href: null,
    under,
    doubt: null,
    counts: outcomeCounts(await cachedCountsOn(db, visible, day, source), reading, null),
  })
  function findHeading({ruleId, knownThen, knownNow}: (typeof rows)[number]) {
    const rule = catalogue.rules.get(ruleId)
    return rule ? resultHeading(rule, view === 'known-then' ? knownThen : knownNow, reading) : ''
  }
  return {
    hasThen,
    hasNow,
    outcomes: outcomeHeads(byUrgency, reading),
    tallies: [
      ...(hasThen ? [await tally('lookBack.knownThen', 'kept', null)] : []),
      ...(hasNow ? [await tally('lookBack.knownNow', 'checked', t('lookBack.checkedAt', {checkedAt}))] : []),
    ],
    tabs: possible.map((each) => ({label: t(`lookBack.view.${each}`), href: at({view: each}), current: each === view})),
    items: rows.slice(0, pageSize).map((row) => ({
      ...row,
      href: recordHref(reading, row) ?? paths.rule(row.ruleId),
      title: catalogue.rules.get(row.ruleId)?.title[lang] ?? '',
      heading: findHeading(row),
    })),
    next,
    pager: pagerOf(offset > 0 ? at({}) : null, next),
  }
}
