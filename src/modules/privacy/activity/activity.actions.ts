import {type Tx, translator} from '#core'
import {conflict, notFound} from '#lib'
import {lockProvince} from '#modules/personnel'
import {field, type Input} from '#web'
import {ownProvince} from '../law.ts'
import {activities, activityRows, activitySubject} from './activity.store.ts'
import {activitiesOf, bases} from './activity.ts'

const long = {rows: 3, help: true} as const

export const activityFields = {
  name: field.omissible(field.text(240)),
  whom: field.omissible(field.textarea(1000, long)),
  held: field.omissible(field.textarea(2000, long)),
  purpose: field.textarea(2000, long),
  basis: field.radios(bases, 'processing.basis'),
  law: field.textarea(1000, {...long, optional: true}),
  recipients: field.textarea(2000, long),
  keeping: field.textarea(1000, long),
  safeguards: field.textarea(2000, {...long, optional: true}),
  ended: field.omissible(field.checkbox({optional: true})),
}

/**
 * Saves a processing activity: either the office's details for a built-in activity, or an activity outside Mukda. `key`
 * is null for a new activity.
 * @returns the activity's key
 */
export async function saveProcessingActivity(
  tx: Tx,
  key: string | null,
  input: Input<typeof activityFields>,
  version: number,
) {
  const unitId = await ownProvince(tx.db)
  tx.require('edit', activitySubject, {unitId})
  const {name, whom, held, ended, ...shared} = input
  const outside = {name: name ?? '', whom, held, ...shared, ended: Number(ended)}
  if (key === null) return activities.add(tx, null, {unitId, ...outside})
  await lockProvince(tx.db, unitId)
  const activity = activitiesOf(await activityRows(tx.db, unitId), translator('th')).find((it) => it.key === key)
  if (!activity) throw notFound()
  if (version !== (activity.row?.version ?? 0)) throw conflict('refusal.changed')
  if (activity.row) await activities.change(tx, activity.row, activity.isOwn ? shared : outside)
  else await activities.add(tx, null, {unitId, code: key, name: activity.name, ended: 0, ...shared})
  return key
}
