import {can, type Deps} from '#core'
import {listUnconfirmedRuleParameters} from '#core/rules/engine'
import {notFound} from '#lib'
import {buildRejectedChangeCallout} from '#services/settings'
import {type Day, formatDay} from '#thai'
import {type Ctx, type FormViewContext, field, formGroup, pageHead, type Routes, translatorFor} from '#web'
import {optionalWholeNumber} from '#web/fields'
import {compliancePaths} from './addresses.ts'
import {currentRuleCatalogue} from './catalogue.ts'
import {
  findApproverWidget,
  findCodedParameterRange,
  findRuleDelegation,
  listUnusualValueWarnings,
  officeParameterFields,
  setOfficeParameter,
} from './office-parameter.actions.ts'
import {findRootUnitId, listParameterHistory} from './office-parameter.store.ts'
import {
  findOfficeParameterOnDate,
  findRuleSetting,
  getRuleSettingOnDate,
  isSettingLockedOnDate,
  type RuleSetting,
  resolveParameterPeriods,
} from './office-parameter.ts'
import {listParameterOrderProblems} from './parameter-order.invariants.ts'
import {buildCitationView} from './result.page.ts'
import {buildResultViewContext, type ResultViewContext} from './result-view.ts'
import {listRuleSubjects} from './rule-subject.ts'
import type {OfficeParameterTable} from './tables.ts'
import {formatParameterValue, parameterLabel} from './text.ts'

export function parameterRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'compliance.parameterPage'})('set', {
    path: '/compliance/rules/:authority/:rule/parameters/:name',
    load: (ctx: Ctx) => loadParameter(ctx, deps),
    fields: officeParameterFields,
    adapt({setting}) {
      const range = findCodedParameterRange(setting.name)
      return range
        ? {
            value: field.custom(
              findApproverWidget(setting.name) ?? {kind: 'number'},
              optionalWholeNumber(range.min, range.max),
            ),
          }
        : {}
    },
    widgets({setting, ruleSubject, rows}, _, ctx) {
      const isOwn = findOfficeParameterOnDate(resolveParameterPeriods(rows), setting, deps.clock.today()) !== undefined
      return {
        value: {label: `compliance.parameter.${setting.name}`},
        ...(findRuleDelegation(ruleSubject, setting.rule.id) && {
          from: {help: 'compliance.parameterPage.orderDateHelp'},
        }),
        ...(!isOwn && !ctx.state.body.shipped && {shipped: null}),
      }
    },
    values: ({setting, rows}) => ({
      value: getRuleSettingOnDate(resolveParameterPeriods(rows), setting, deps.clock.today()),
    }),
    version: ({rows}) => rows.at(-1)?.version ?? 0,
    async check({value, shipped, from, to}, {setting: {rule, name}}) {
      if (from === undefined || to === undefined || (!shipped && typeof value !== 'number')) return []
      const own = {value: shipped ? null : String(value), fromDay: from ?? deps.clock.today(), toDay: to}
      const problems = await listParameterOrderProblems(deps, rule.id, {values: [{ruleId: rule.id, name, ...own}]})
      return problems.map((problem) => ({...problem, field: 'value'}))
    },
    questions: ({setting: {name, shipped}}, {value, shipped: restores}) =>
      restores || value === null ? [] : listUnusualValueWarnings(name, value, shipped),
    view: 'compliance/parameter/show',
    async model({setting, ruleSubject, rows}, shown, {state: {caller, lang}}) {
      const row = {keeper: ruleSubject.keeper ?? null, unitId: await findRootUnitId(deps.db)}
      const maySet = can(caller.ability, 'set', 'OfficeParameter', row)
      return parameterPage(buildResultViewContext(deps, caller.ability, lang), {
        setting,
        rows,
        today: deps.clock.today(),
        maySet,
        shown,
      })
    },
    async run(tx, {setting, ruleSubject}, input, {ctx}) {
      await setOfficeParameter(tx, deps, ruleSubject, setting, input)
      return parameterLabel(setting.name, translatorFor(ctx))
    },
    redirect: (_, {setting}) => compliancePaths.parameter(setting.rule.id, setting.name),
    flash: (label) => ({key: 'compliance.parameterPage.set', values: {label}}),
  })
}

async function loadParameter(ctx: Ctx, deps: Deps) {
  const {authority, rule: name, name: parameter} = ctx.params
  const rule = currentRuleCatalogue(deps).rules.get(`${authority}/${name}`)
  const setting = rule ? findRuleSetting(rule, String(parameter), deps.clock.today()) : null
  const ruleSubject = listRuleSubjects(deps.modules).find(({subject}) => subject.name === rule?.subject.name)
  if (!setting || !ruleSubject) throw notFound()
  const rows = await listParameterHistory(deps.db, setting.rule.id)
  return {setting, ruleSubject, rows: rows.filter((row) => row.name === setting.name)}
}

type ParameterPageData = {
  setting: RuleSetting
  rows: readonly OfficeParameterTable[]
  today: Day
  maySet: boolean
  shown: FormViewContext
}

/**
 * Builds the page of a parameter that the office may set: its current value, the certainty of the default, earlier
 * changes, and the form.
 */
function parameterPage(reading: ResultViewContext, {setting, rows, today, maySet, shown}: ParameterPageData) {
  const {lang, t} = reading
  const {rule, name, shipped} = setting
  const numbers = resolveParameterPeriods(rows)
  const now = getRuleSettingOnDate(numbers, setting, today)
  const label = parameterLabel(name, t)
  const href = compliancePaths.parameter(rule.id, name)
  const own = findOfficeParameterOnDate(numbers, setting, today)
  return {
    ...pageHead(
      label,
      {label: t('compliance.title'), href: compliancePaths.overview},
      {label: rule.title[lang], href: compliancePaths.rule(rule.id)},
    ),
    rule: {id: rule.id, title: rule.title[lang], href: compliancePaths.rule(rule.id)},
    name,
    href,
    value: formatParameterValue(name, now, lang),
    shipped: formatParameterValue(name, shipped, lang),
    own: own !== undefined,
    fixed: isSettingLockedOnDate(setting, today),
    since: own?.from ?? null,
    until: own?.to ?? null,
    who: own?.who ?? null,
    why: own?.why ?? null,
    citation: buildCitationView(rule, reading),
    unconfirmed: listUnconfirmedRuleParameters(rule, rule.versions.at(-1)!).includes(name),
    // Whether the user has just submitted a value to this URL. If that value was rejected, the page shows it again in
    // the form.
    wasSent: shown.state.values !== null,
    can: {set: maySet},
    form: maySet ? shown.form : null,
    refused: shown.form.summary ? null : buildRejectedChangeCallout(shown.state, t),
    items: rows.toReversed().map((row) => ({
      value:
        row.value === null
          ? t('compliance.parameterPage.shippedAgain')
          : formatParameterValue(name, Number(row.value), lang),
      stretch: formatValidityPeriod(row, reading),
      from: row.fromDay,
      to: row.toDay,
      by: row.setByName,
      at: row.setAt,
      reason: row.reason,
    })),
    next: null,
    total: rows.length,
  }
}

function formatValidityPeriod({fromDay, toDay}: OfficeParameterTable, {lang, t}: ResultViewContext): string {
  const from = formatDay(fromDay, lang, 'short')
  if (toDay === null) return t('compliance.parameterPage.fromOn', {from})
  return t('compliance.parameterPage.fromTo', {from, to: formatDay(toDay, lang, 'short')})
}
