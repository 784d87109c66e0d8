// The page of salary results that need amending: what has changed, the arrears, and the form that drafts the orders.

import {type Deps, type Translate, translator} from '#core'
import {orderPath, sumMonthlyAmounts} from '#modules/personnel'
import {fullName} from '#thai'
import {type Ctx, field, formGroup, type Routes, translatorFor} from '#web'
import {optionalCheckboxValuesSchema} from '#web/fields'
import {formatBahtOrNull} from '../increase.ts'
import {describeEligibilityReasons} from '../line/calculation-steps.ts'
import {amendmentFields} from '../line/line.fields.ts'
import {describeEffectOnLaterSalaries, listExclusionReasonMessageKeys} from '../order/order.ts'
import {arrearsCutoffDate} from '../order/pay-plan.ts'
import {loadArrearsCalculator} from '../order/recalculate.ts'
import {describeLineDifferences, formatChangedLineValues} from '../round/changes.page.ts'
import {requireSalaryProvince} from '../round/round.store.ts'
import {amendmentsPath, roundName, roundsCrumb, salaryLinePath} from '../round/round.ts'
import {amendSalaryResults} from './amendment.actions.ts'
import {selectLinesToAmend} from './amendment.store.ts'
import {isReadyToAmend, listSalaryResultsToAmend, type SalaryAmendmentCandidate} from './amendment.ts'

/** The maximum number of officials on the page. The rest appear once these have been amended. */
const maxPeople = 300

async function loadFlaggedResults(ctx: Ctx, deps: Deps) {
  const {id} = await requireSalaryProvince(deps.db, ctx.state.caller.ability)
  const flagged = await selectLinesToAmend(deps.db).select('officialId').distinct().orderBy('officialId').execute()
  const officialIds = flagged.slice(0, maxPeople).map(({officialId}) => officialId)
  const found = (await listSalaryResultsToAmend(deps, deps.db, {officialIds})).filter(({round}) => round.unitId === id)
  const people = new Map(found.filter(isReadyToAmend).map(({line}) => [line.officialId, fullName(line)]))
  return {found, people, more: flagged.length - officialIds.length}
}

function buildResultItem(each: SalaryAmendmentCandidate, arrears: number, t: Translate) {
  const {was, line, increase, round, special, waitsFor} = each
  const pay = (salary: number | null, raised: number | null, specialPay = 0) => ({
    'column.salaryAfter': formatBahtOrNull((salary ?? 0) + (raised ?? 0)),
    'column.specialPay': formatBahtOrNull(specialPay),
  })
  const before = pay(was.salary, was.raised, special?.specialPay)
  const result = [
    ...formatChangedLineValues(before, pay(line.salary, increase.raised, increase.specialPay), t),
    ...describeEffectOnLaterSalaries(each),
    ...listExclusionReasonMessageKeys(line).map((key) => t(key)),
  ]
  const questions = each.lacksRate
    ? [t('salaryLine.problem.noRate')]
    : line.verdict === 'unanswered' && describeEligibilityReasons(line, t)
  const isSame = was.recorded === line.recorded && was.base === line.base
  const next = waitsFor
    ? {label: t('salaryLine.toAmend.waits'), href: orderPath(waitsFor.id)}
    : {label: t('salaryLine.toAmend.answer'), href: `${salaryLinePath(was.id)}/amendment`}
  return {
    name: fullName(line),
    href: salaryLinePath(was.id),
    round: roundName(round, t),
    what: [
      ...(was.state === 'open' ? [t('salaryLine.toAmend.notOrdered')] : []),
      ...(isSame ? [] : describeLineDifferences(was, line, t)),
      ...(questions || result),
    ],
    arrears: isReadyToAmend(each)
      ? t(arrears < 0 ? 'salaryLine.toAmend.refund' : 'salaryLine.toAmend.arrears', {amount: Math.abs(arrears)})
      : null,
    next: isReadyToAmend(each) ? null : next,
  }
}

async function buildResultItems(deps: Deps, found: SalaryAmendmentCandidate[], t: Translate) {
  const until = arrearsCutoffDate(deps.clock.today())
  const items = []
  for (const [round, results] of Map.groupBy(found, (each) => each.round)) {
    const owed = await loadArrearsCalculator(deps, deps.db, round, results)
    for (const each of results) {
      const parts = [owed.salary(each, until), owed.special(each, until, each.special?.specialPay ?? 0)]
      items.push(buildResultItem(each, sumMonthlyAmounts(parts.flatMap(({arrears}) => arrears)), t))
    }
  }
  return [...Map.groupBy(items, ({name}) => name).values()].flat()
}

export function amendmentRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'salaryLine', above: (_, t) => [roundsCrumb(t)]})('amendAll', {
    path: amendmentsPath,
    load: (ctx: Ctx) => loadFlaggedResults(ctx, deps),
    fields: {people: field.custom({kind: 'checkboxes'}, optionalCheckboxValuesSchema()), ...amendmentFields},
    widgets: ({people}) => ({people: {options: [...people].map(([value, label]) => ({value, label}))}}),
    suggest: ({people}) => ({people: [...people.keys()], remark: translator('th')('salaryLine.toAmend.remark')}),
    view: 'salary/amendments',
    model: async ({found, people, more}, {page}, ctx) => ({
      ...(await page()),
      items: await buildResultItems(deps, found, translatorFor(ctx)),
      canDraft: people.size > 0,
      more,
    }),
    run: (tx, _, {people, ...grounds}) => amendSalaryResults(tx, deps, people, grounds),
    redirect: orderPath,
  })
}
