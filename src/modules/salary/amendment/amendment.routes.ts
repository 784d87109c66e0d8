// The page of salary results that need amending: what has changed, the arrears, and the form that drafts the orders.

import {type Deps, type Translate, translator} from '#core'
import {orderPath, sumOf} from '#modules/personnel'
import {fullName} from '#thai'
import {type Ctx, field, formGroup, type Routes, translatorFor} from '#web'
import {anyTicked} from '#web/fields'
import {bahtOrNull} from '../increase.ts'
import {amendmentFields} from '../line/line.fields.ts'
import {reasonTexts} from '../line/working.ts'
import {exclusionKeys, laterPayTexts} from '../order/order.ts'
import {arrearsDay} from '../order/pay-plan.ts'
import {arrearsOf} from '../order/rework.ts'
import {changedValues, differences} from '../round/changes.page.ts'
import {ownProvince} from '../round/round.store.ts'
import {amendmentsPath, linePath, roundName, roundsCrumb} from '../round/round.ts'
import {amendResults} from './amendment.actions.ts'
import {flaggedLines} from './amendment.store.ts'
import {isReady, resultsToAmend, type ToAmend} from './amendment.ts'

/** The maximum number of officials on the page. The rest appear once these have been amended. */
const maxPeople = 300

async function load(ctx: Ctx, deps: Deps) {
  const {id} = await ownProvince(deps.db, ctx.state.caller.ability)
  const flagged = await flaggedLines(deps.db).select('officialId').distinct().orderBy('officialId').execute()
  const officialIds = flagged.slice(0, maxPeople).map(({officialId}) => officialId)
  const found = (await resultsToAmend(deps, deps.db, {officialIds})).filter(({round}) => round.unitId === id)
  const people = new Map(found.filter(isReady).map(({line}) => [line.officialId, fullName(line)]))
  return {found, people, more: flagged.length - officialIds.length}
}

function itemOf(each: ToAmend, arrears: number, t: Translate) {
  const {was, line, increase, round, special, waitsFor} = each
  const pay = (salary: number | null, raised: number | null, specialPay = 0) => ({
    'column.salaryAfter': bahtOrNull((salary ?? 0) + (raised ?? 0)),
    'column.specialPay': bahtOrNull(specialPay),
  })
  const before = pay(was.salary, was.raised, special?.specialPay)
  const result = [
    ...changedValues(before, pay(line.salary, increase.raised, increase.specialPay), t),
    ...laterPayTexts(each),
    ...exclusionKeys(line).map((key) => t(key)),
  ]
  const questions = each.lacksRate
    ? [t('salaryLine.problem.noRate')]
    : line.verdict === 'unanswered' && reasonTexts(line, t)
  const isSame = was.recorded === line.recorded && was.base === line.base
  const next = waitsFor
    ? {label: t('salaryLine.toAmend.waits'), href: orderPath(waitsFor.id)}
    : {label: t('salaryLine.toAmend.answer'), href: `${linePath(was.id)}/amendment`}
  return {
    name: fullName(line),
    href: linePath(was.id),
    round: roundName(round, t),
    what: [
      ...(was.state === 'open' ? [t('salaryLine.toAmend.notOrdered')] : []),
      ...(isSame ? [] : differences(was, line, t)),
      ...(questions || result),
    ],
    arrears: isReady(each)
      ? t(arrears < 0 ? 'salaryLine.toAmend.refund' : 'salaryLine.toAmend.arrears', {amount: Math.abs(arrears)})
      : null,
    next: isReady(each) ? null : next,
  }
}

async function itemsOf({db, clock}: Deps, found: ToAmend[], t: Translate) {
  const until = arrearsDay(clock.today())
  const items = []
  for (const [round, results] of Map.groupBy(found, (each) => each.round)) {
    const owed = await arrearsOf(db, round, results)
    for (const each of results) {
      const parts = [owed.salary(each, until), owed.special(each, until, each.special?.specialPay ?? 0)]
      items.push(itemOf(each, sumOf(parts.flatMap(({arrears}) => arrears)), t))
    }
  }
  return [...Map.groupBy(items, ({name}) => name).values()].flat()
}

export function amendmentRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'salaryLine', above: (_, t) => [roundsCrumb(t)]})('amendAll', {
    path: amendmentsPath,
    load: (ctx: Ctx) => load(ctx, deps),
    fields: {people: field.custom({kind: 'checkboxes'}, anyTicked()), ...amendmentFields},
    widgets: ({people}) => ({people: {options: [...people].map(([value, label]) => ({value, label}))}}),
    suggest: ({people}) => ({people: [...people.keys()], remark: translator('th')('salaryLine.toAmend.remark')}),
    view: 'salary/amendments',
    model: async ({found, people, more}, {page}, ctx) => ({
      ...(await page()),
      items: await itemsOf(deps, found, translatorFor(ctx)),
      canDraft: people.size > 0,
      more,
    }),
    run: (tx, _, {people, ...grounds}) => amendResults(tx, deps, people, grounds),
    redirect: orderPath,
  })
}
