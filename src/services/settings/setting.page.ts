import {formatTrailActor, type Translate} from '#core'
import {readJson} from '#lib'
import {type Day, formatDay} from '#thai'
import {callout, type FormState, type FormViewContext, pageHead} from '#web'
import {getSettingDefinition, type SettingKey} from './setting.ts'
import type {SettingTable} from './tables.ts'

export const settingMessageKey = (key: SettingKey, part: string) => `setting.known.${key}.${part}`

type Part = string | {key: string; values?: Record<string, string | number>}

/** Describes a setting's value and unit as message parts that are translated later. */
export function describeSettingValue(key: SettingKey, value: unknown): Part[] {
  const {kind} = getSettingDefinition(key)
  const orElse = (parts: Part[], none: string) => (parts.length > 0 ? parts : [{key: none}])
  const named = (prefix: string) => (value as string[]).map((name) => ({key: `${prefix}.${name}`}))
  if (kind === 'roles') return orElse(named('role'), 'setting.noRole')
  if (kind === 'modules') return orElse(named('setting.module'), 'setting.noneOff')
  if (Array.isArray(value)) return orElse(value, 'setting.notSet')
  if (kind === 'switch') return [{key: `setting.switch.${value}`}]
  if (value === '')
    return [{key: kind === 'day' && key !== 'records.office' ? 'setting.records.first' : 'setting.notSet'}]
  if (kind === 'day') return [{key: 'setting.records.day', values: {day: String(value)}}]
  return [kind === 'number' ? {key: settingMessageKey(key, 'unit'), values: {count: Number(value)}} : String(value)]
}

const settingValue = (key: SettingKey, value: unknown, t: Translate): string =>
  describeSettingValue(key, value)
    .map((part) => (typeof part === 'string' ? part : t(part.key, part.values)))
    .join(' · ')

/** Formats a setting's value for a form input. */
function typedValue(key: SettingKey, value: string | number | string[]): string {
  if (Array.isArray(value)) return value.join('\n')
  return value && getSettingDefinition(key).kind === 'day' ? formatDay(String(value), 'th', 'numeric') : String(value)
}

export const settingLabel = (key: SettingKey, t: Translate): string => t(settingMessageKey(key, 'label'))

const inForceOn = (rows: SettingTable[], day: Day) =>
  rows.find(({fromDay, toDay}) => fromDay <= day && (toDay === null || toDay >= day))

/** Builds the view model of a setting's current and scheduled values. `rows` are the setting's rows, latest first. */
export function buildSettingSummary(key: SettingKey, rows: SettingTable[], today: Day, t: Translate) {
  const row = inForceOn(rows, today)
  const value = row ? readJson(row.value) : getSettingDefinition(key).default
  return {
    key,
    label: settingLabel(key, t),
    help: t(settingMessageKey(key, 'help')),
    href: `/settings/${key}`,
    value: settingValue(key, value, t),
    plain: typedValue(key, value),
    shipped: row === undefined,
    since: row?.fromDay ?? null,
    until: row?.toDay ?? null,
    by: row ? formatTrailActor(row.setByName, row.setBy, t) : null,
    at: row?.setAt ?? null,
    reason: row?.reason ?? null,
    coming: rows
      .filter(({fromDay}) => fromDay > today)
      .map((next) => ({value: settingValue(key, readJson(next.value), t), from: next.fromDay})),
  }
}

/** `/settings/<key>`: the present value, the form to change it, and all earlier values. */
export function settingPage(
  key: SettingKey,
  rows: SettingTable[],
  today: Day,
  {form, state}: FormViewContext,
  t: Translate,
) {
  const now = buildSettingSummary(key, rows, today, t)
  const row = inForceOn(rows, today)
  return {
    ...pageHead(now.label, {label: t('setting.title'), href: '/settings'}),
    setting: now,
    form,
    refused: buildRejectedChangeCallout(state, t),
    items: rows.map((each) => ({
      value: settingValue(key, readJson(each.value), t),
      from: each.fromDay,
      to: each.toDay,
      by: formatTrailActor(each.setByName, each.setBy, t),
      at: each.setAt,
      reason: each.reason,
      inForce: each === row,
    })),
    next: null,
    total: rows.length,
  }
}

/** Builds the callout above a form that explains why the submitted change was rejected. */
export const buildRejectedChangeCallout = ({refused}: FormState, t: Translate) =>
  refused && callout('attention', t(refused.key, refused.values))
