import {isDuplicate, type Work} from '#core'
import {conflict, invalidField, newId} from '#lib'
import {addSetting, readSetting, settingRows} from './setting.store.ts'
import {definitionOf, type SettingChange, type SettingKey, wrongDays} from './setting.ts'

/**
 * Changes a setting from a day on (today by default), until another day or for good. Earlier values stay on record.
 * @throws Refusal invalid; conflict with the other person's row when it was changed meanwhile
 */
export async function changeSetting(work: Work, key: SettingKey, change: SettingChange): Promise<void> {
  work.require('change', 'Setting', {settingKey: key})
  const from = change.from ?? work.today
  const wrong = wrongDays(from, change.to, work.today)
  if (wrong) throw invalidField(wrong.field, wrong.key)
  const before = await readSetting(work.db, key, from)
  const [latest] = await settingRows(work.db, key)
  if ((latest?.version ?? 0) !== change.version) throw changedMeanwhile(latest)
  const {value, to, reason} = change
  try {
    await addSetting(work.db, {
      id: newId(),
      settingKey: key,
      value: JSON.stringify(value),
      fromDay: from,
      toDay: to,
      version: change.version + 1,
      reason,
      ...said(work),
    })
  } catch (error) {
    if (isDuplicate(error)) throw changedMeanwhile((await settingRows(work.db, key))[0])
    throw error
  }
  // the trail has words for the values of a field by this name
  const field = definitionOf(key).kind === 'roles' ? 'role' : 'value'
  work.record({
    type: 'settings.setting.changed',
    subject: 'Setting',
    subjectId: key,
    before: {[field]: before},
    after: {[field]: value, from, to},
    reason,
  })
}

const changedMeanwhile = (theirs: unknown) => conflict('refusal.changed', {theirs})

/** Who changes the setting, and when. */
export const said = ({actor, now}: Work) => ({setBy: actor.accountId, setByName: actor.name, setAt: now})
