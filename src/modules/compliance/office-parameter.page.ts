import {inText} from '#core/rules'
import {unconfirmedNumbers} from '#core/rules/engine'
import {refusedCallout} from '#services/settings'
import {type Day, formatDay} from '#thai'
import {pageHead, type ShownForm} from '#web'
import {paths} from './addresses.ts'
import {isFixedOn, numberOn, numbersInForce, ownOn, type Setting} from './office-parameter.ts'
import type {Reading} from './reading.ts'
import {citationOf} from './result.page.ts'
import type {OfficeParameterTable} from './tables.ts'
import {parameterLabel} from './text.ts'

type Shown = {
  setting: Setting
  rows: readonly OfficeParameterTable[]
  today: Day
  maySet: boolean
  shown: ShownForm
}

/**
 * A number that the office may set: its present value, how certain the shipped one is, earlier changes, and the form.
 */
export function parameterPage(reading: Reading, {setting, rows, today, maySet, shown}: Shown) {
  const {lang, t} = reading
  const {rule, name, shipped} = setting
  const numbers = numbersInForce(rows)
  const now = numberOn(numbers, setting, today)
  const label = parameterLabel(name, t)
  const href = paths.parameter(rule.id, name)
  const own = ownOn(numbers, setting, today)
  return {
    ...pageHead(
      label,
      {label: t('compliance.title'), href: paths.overview},
      {label: rule.title[lang], href: paths.rule(rule.id)},
    ),
    rule: {id: rule.id, title: rule.title[lang], href: paths.rule(rule.id)},
    name,
    href,
    value: inText(now, lang),
    shipped: inText(shipped, lang),
    own: own !== undefined,
    fixed: isFixedOn(setting, today),
    since: own?.from ?? null,
    until: own?.to ?? null,
    who: own?.who ?? null,
    why: own?.why ?? null,
    citation: citationOf(rule, reading),
    unconfirmed: unconfirmedNumbers(rule, rule.versions.at(-1)!).includes(name),
    // this address still takes a number, and a refused one comes back in its fields
    wasSent: shown.state.values !== null,
    can: {set: maySet},
    form: maySet ? shown.form : null,
    refused: shown.form.summary ? null : refusedCallout(shown.state, t),
    items: rows.toReversed().map((row) => ({
      value: row.value === null ? t('compliance.parameterPage.shippedAgain') : inText(Number(row.value), lang),
      stretch: stretchOf(row, reading),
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

function stretchOf({fromDay, toDay}: OfficeParameterTable, {lang, t}: Reading): string {
  const from = formatDay(fromDay, lang, 'short')
  if (toDay === null) return t('compliance.parameterPage.fromOn', {from})
  return t('compliance.parameterPage.fromTo', {from, to: formatDay(toDay, lang, 'short')})
}
