import {defineInvariant, type Violation} from '#core'
import {addDays, type Day} from '#thai'
import {listSettingVersions, parseSettingValue} from './setting.store.ts'
import {getSettingDefinition, type SettingKey, settingFieldLabels, settingKeys} from './setting.ts'
import type {SettingTable} from './tables.ts'

type Version = Pick<SettingTable, 'settingKey' | 'value' | 'fromDay' | 'toDay'>

/** A setting, with the versions of all settings. Of one setting's versions, the latest comes first. */
type SettingState = {id: SettingKey; versions: readonly Version[]}

/** Pairs of periods, of which the second limits the first. */
const limitedPeriods: [SettingKey, SettingKey][] = [
  ['sessions.idleHours', 'sessions.absoluteHours'],
  ['audit.tort.rulingYears', 'audit.tort.occurredYears'],
  ['audit.tort.opinionYears', 'audit.tort.occurredYears'],
]

const isRecordsStart = (key: SettingKey) => getSettingDefinition(key).kind === 'day'
const checkedKeys = settingKeys.filter((key) => isRecordsStart(key) || limitedPeriods.flat().includes(key))

function checkSetting({id, versions}: SettingState, today: Day): Violation[] {
  const changeDays = versions.flatMap(({fromDay, toDay}) =>
    toDay && toDay < '9999-12-31' ? [fromDay, addDays(toDay, 1)] : fromDay,
  )
  const days = [today, ...changeDays.filter((day) => day > today)]
  const read = (key: SettingKey, day: Day) =>
    parseSettingValue(
      key,
      versions.find(({settingKey, fromDay, toDay}) => settingKey === key && fromDay <= day && day <= (toDay ?? day))
        ?.value,
    )
  if (isRecordsStart(id)) {
    const future = new Set(days.filter((day) => read(id, day) > day).map((day) => String(read(id, day))))
    return [...future].map((day) => ({
      key: day,
      field: ['value', 'recordsBegin'],
      message: {key: 'setting.problem.recordsNotBegun', values: {day}},
    }))
  }
  return limitedPeriods
    .filter((pair) => pair.includes(id))
    .flatMap(([period, limit]) => {
      const size = Math.max(...days.map((day) => Number(read(period, day)) - Number(read(limit, day))))
      const values = {period: settingFieldLabels(period).label, limit: settingFieldLabels(limit).label}
      return size > 0 ? {key: period, size, field: 'value', message: {key: 'setting.problem.overLimit', values}} : []
    })
}

/**
 * From today on, records never begin in the future, which would hide the open breaches, and no period exceeds the period
 * that limits it.
 */
export const settingConsistency = defineInvariant({
  name: 'settings.setting',
  record: 'Setting',
  ids: checkedKeys,
  correctedBy: 'change',
  async load(db, ids) {
    const versions = await listSettingVersions(db)
    return checkedKeys.filter((id) => ids.includes(id)).map((id) => ({id, versions}))
  },
  check: checkSetting,
})

type Change = {value: unknown; from?: Day | null | undefined; to?: Day | null | undefined}

/** Lists the errors that a new value of a setting would cause. */
export function listSettingProblems(today: Day, id: SettingKey, {value, from, to}: Change, stored: Version[] = []) {
  if (value === undefined) return []
  const added = {settingKey: id, value: JSON.stringify(value), fromDay: from ?? today, toDay: to ?? null}
  return settingConsistency.listProblems(today, {id, versions: [added, ...stored]}, {id, versions: stored})
}
