// Alerts about changes to settings and holidays. One person can make these changes, and most of them can hide a breach,
// close a complaint channel or weaken a safeguard.
import type {Alert, Tx} from '#core'
import {addDays, type Day} from '#thai'
import {describeSettingValue, settingMessageKey} from './setting.page.ts'
import {hasNonAdministratorRoleGrant, readSetting} from './setting.store.ts'
import type {SettingKey} from './setting.ts'
import type {SettingTable} from './tables.ts'

/** The settings that can change without an alert. All others, including any added later, raise an alert. */
const settingsWithoutAlert: readonly SettingKey[] = [
  'office.name',
  'office.address',
  'office.phone',
  'office.typeface',
  'office.thaiDigits',
  'centre.letterPrefix',
  'centre.places',
  'centre.services',
]

/**
 * The settings that turn the public complaint channels on or off. Turning a channel on with no end date cannot suppress
 * complaints, so that change raises no alert.
 */
const channels: readonly SettingKey[] = ['report.open', 'centre.open']

type Change = {before: unknown; value: unknown; from: Day; to: Day | null; earlier: readonly SettingTable[]}

export async function buildSettingChangeAlert(
  {db, today}: Tx,
  key: SettingKey,
  change: Change,
): Promise<Alert | undefined> {
  const {before, value, from, to, earlier} = change
  // Saving the current value again also counts as a change if it overrides a scheduled future value.
  const wasToChange = earlier.some(({fromDay, toDay}) => fromDay > from || (toDay !== null && toDay >= from))
  if (settingsWithoutAlert.includes(key) || (!wasToChange && JSON.stringify(before) === JSON.stringify(value))) return
  const opens = channels.includes(key) && value === 'on'
  if (from === today && to === null && (opens || !(await hasNonAdministratorRoleGrant(db)))) return
  const values = {
    name: {key: settingMessageKey(key, 'label')},
    old: describeSettingValue(key, before),
    now: describeSettingValue(key, value),
    from,
  }
  if (to === null) return {key: 'setting.alert.changed', values}
  const next = describeSettingValue(key, await readSetting(db, key, addDays(to, 1)))
  return {key: 'setting.alert.changedUntil', values: {...values, to, next}}
}

/**
 * Builds an alert for holidays added or removed on dates up to today, because only those changes move deadlines that
 * have already passed.
 */
export async function buildHolidayChangeAlert(
  {db, today}: Tx,
  added: Day[],
  removed: Day[],
): Promise<Alert | undefined> {
  const past = (days: Day[], key: string) => days.filter((day) => day <= today).map((day) => ({key, values: {day}}))
  const days = [...past(added, 'setting.alert.holidayAdded'), ...past(removed, 'setting.alert.holidayRemoved')]
  return days.length > 0 && (await hasNonAdministratorRoleGrant(db))
    ? {key: 'setting.alert.holidays', values: {days}}
    : undefined
}
