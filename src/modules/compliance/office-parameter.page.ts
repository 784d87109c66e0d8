import {inText} from '#core/rules'
import {newId} from '#lib'
import {refusedCallout} from '#services/settings'
import {type Day, formatDay} from '#thai'
import {type FormState, formModel} from '#web'
import {paths} from './addresses.ts'
import {numberOn, numbersInForce, type Setting} from './office-parameter.ts'
import type {Reading} from './reading.ts'
import {citationOf} from './result.page.ts'
import type {OfficeParameterTable} from './tables.ts'
import {parameterLabel} from './text.ts'

type Shown = {
  setting: Setting
  rows: readonly OfficeParameterTable[]
  today: Day
  maySet: boolean
  formState: FormState
}

/**
 * A number that the office may set: its present value, how certain the shipped one is, earlier changes, and the form.
 */
export function parameterPage(reading: Reading, {setting, rows, today, maySet, formState}: Shown) {
  const {lang, t} = reading
  const {rule, name, shipped} = setting
  const numbers = numbersInForce(rows)
  const now = numberOn(numbers, setting, today)
  const label = parameterLabel(name, t)
  const href = paths.parameter(rule.id, name)
  const saying = numbers.find(({from, to}) => from <= today && (to === null || to >= today))
  return {
    title: label,
    crumbs: [
      {label: t('compliance.title'), href: paths.overview},
      {label: rule.title[lang], href: paths.rule(rule.id)},
      {label, href: null},
    ],
    rule: {id: rule.id, title: rule.title[lang], href: paths.rule(rule.id)},
    name,
    href,
    value: inText(now, lang),
    shipped: inText(shipped, lang),
    own: saying !== undefined,
    since: saying?.from ?? null,
    until: saying?.to ?? null,
    who: saying?.who ?? null,
    why: saying?.why ?? null,
    citation: citationOf(rule, reading),
    can: {set: maySet},
    form: maySet ? formOf(setting, rows.at(-1)?.version ?? 0, now, saying !== undefined, formState, reading) : null,
    refused: refusedCallout(formState, t),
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

function formOf({name}: Setting, version: number, now: number, own: boolean, formState: FormState, {t}: Reading) {
  return formModel(
    {
      submission: newId(),
      version,
      fields: [
        {
          name: 'value',
          kind: 'number',
          label: `compliance.parameter.${name}`,
          help: 'compliance.parameterPage.valueHelp',
        },
        ...(own || formState.values?.shipped
          ? [{name: 'shipped', kind: 'checkbox', label: 'compliance.parameterPage.useShipped', optional: true} as const]
          : []),
        {
          name: 'from',
          kind: 'date',
          label: 'compliance.parameterPage.from',
          help: 'compliance.parameterPage.fromHelp',
          optional: true,
        },
        {
          name: 'to',
          kind: 'date',
          label: 'compliance.parameterPage.to',
          help: 'compliance.parameterPage.toHelp',
          optional: true,
        },
        {
          name: 'reason',
          kind: 'textarea',
          label: 'compliance.parameterPage.reason',
          help: 'compliance.parameterPage.reasonHelp',
          max: 1000,
          rows: 3,
        },
      ],
    },
    formState.values ?? {value: String(now)},
    formState.problems,
    t,
  )
}
