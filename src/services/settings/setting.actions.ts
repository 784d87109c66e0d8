import {isDuplicateKeyError, type Tx} from '#core'
import {conflict, invalidField, newId} from '#lib'
import {buildSettingChangeAlert} from './setting.alert.ts'
import type {SettingChange} from './setting.fields.ts'
import {insertSetting, listSettingVersions, readSetting} from './setting.store.ts'
import {getSettingDefinition, type SettingKey, type SettingValue, validateSettingPeriod} from './setting.ts'

/**
 * Changes a setting from a start date (today by default), until an end date or indefinitely. Earlier values are kept.
 * `isSetUp` marks a change during initial setup, which raises no alert.
 * @throws Refusal invalid; conflict, with the newer row, if someone else changed the setting in the meantime
 */
export async function changeSetting(
  tx: Tx,
  key: SettingKey,
  change: SettingChange,
  {isSetUp = false} = {},
): Promise<void> {
  tx.require('change', 'Setting', {settingKey: key})
  await storeSettingChange(tx, key, change, isSetUp)
}

async function storeSettingChange(tx: Tx, key: SettingKey, change: SettingChange, isSetUp: boolean): Promise<void> {
  const from = change.from ?? tx.today
  const wrong = validateSettingPeriod(from, change.to, tx.today)
  if (wrong) throw invalidField(wrong.field, wrong.key)
  const before = await readSetting(tx.db, key, from)
  const earlier = await listSettingVersions(tx.db, key)
  const [latest] = earlier
  if ((latest?.version ?? 0) !== change.version) throw changedMeanwhile(latest)
  const {value, to, reason} = change
  try {
    await insertSetting(tx.db, {
      id: newId(),
      settingKey: key,
      value: JSON.stringify(value),
      fromDay: from,
      toDay: to,
      version: change.version + 1,
      reason,
      ...buildSettingChangedByColumns(tx),
    })
  } catch (error) {
    if (isDuplicateKeyError(error)) throw changedMeanwhile((await listSettingVersions(tx.db, key))[0])
    throw error
  }
  // The trail translates role names only in a field called `role`.
  const field = getSettingDefinition(key).kind === 'roles' ? 'role' : 'value'
  tx.record({
    type: 'settings.setting.changed',
    subject: 'Setting',
    subjectId: key,
    before: {[field]: before},
    after: {[field]: value, from, to},
    reason,
    alert: isSetUp ? undefined : await buildSettingChangeAlert(tx, key, {before, value, from, to, earlier}),
  })
}

/** Changes several settings from today, skipping those that already have the requested value. */
export async function changeSettings(
  tx: Tx,
  reason: string,
  values: {[K in SettingKey]?: SettingValue<K>},
  options: {isSetUp?: boolean} = {},
) {
  for (const [key, value] of Object.entries(values) as [SettingKey, SettingChange['value']][]) {
    if (JSON.stringify(value) === JSON.stringify(await readSetting(tx.db, key, tx.today))) continue
    const [latest] = await listSettingVersions(tx.db, key)
    await changeSetting(tx, key, {value, reason, from: null, to: null, version: latest?.version ?? 0}, options)
  }
}

/**
 * Rewrites the office's name and address, which letters print, when the province is renamed. The permission to rename
 * the province covers this change, so the caller must have checked it.
 */
export async function rewriteLetterhead(tx: Tx, rewrite: (text: string) => string, reason: string): Promise<void> {
  for (const key of ['office.name', 'office.address'] as const) {
    const before = await readSetting(tx.db, key, tx.today)
    const value = rewrite(before)
    if (value === before) continue
    const [latest] = await listSettingVersions(tx.db, key)
    await storeSettingChange(tx, key, {value, reason, from: null, to: null, version: latest?.version ?? 0}, false)
  }
}

const changedMeanwhile = (theirs: unknown) => conflict('refusal.changed', {theirs})

/** Builds the columns that record who changed a setting and when. */
export const buildSettingChangedByColumns = ({actor, now}: Tx) => ({
  setBy: actor.accountId,
  setByName: actor.name,
  setAt: now,
})
