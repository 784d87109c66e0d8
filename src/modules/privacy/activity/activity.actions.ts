import {type Tx, translator} from '#core'
import {conflict, notFound} from '#lib'
import {lockProvince} from '#modules/personnel'
import {field, type Input} from '#web'
import {requireOwnProvinceId} from '../law.ts'
import {processingActivities, processingActivitySubject, selectProcessingActivities} from './activity.store.ts'
import {lawfulBases, listProcessingActivities} from './activity.ts'

const longTextOptions = {rows: 3, help: true} as const

export const processingActivityFields = {
  name: field.asRemovableField(field.text(240)),
  whom: field.asRemovableField(field.textarea(1000, longTextOptions)),
  held: field.asRemovableField(field.textarea(2000, longTextOptions)),
  purpose: field.textarea(2000, longTextOptions),
  basis: field.radios(lawfulBases, 'processing.basis'),
  law: field.textarea(1000, {...longTextOptions, optional: true}),
  recipients: field.textarea(2000, longTextOptions),
  keeping: field.textarea(1000, longTextOptions),
  safeguards: field.textarea(2000, {...longTextOptions, optional: true}),
  ended: field.asRemovableField(field.checkbox({optional: true})),
}

/**
 * Saves a processing activity: either the office's details for a built-in activity, or an activity outside Mukda. `key`
 * is null for a new activity.
 * @returns the activity's key
 */
export async function saveProcessingActivity(
  tx: Tx,
  key: string | null,
  input: Input<typeof processingActivityFields>,
  version: number,
) {
  const unitId = await requireOwnProvinceId(tx.db)
  tx.require('edit', processingActivitySubject, {unitId})
  const {name, whom, held, ended, ...shared} = input
  const outside = {name: name ?? '', whom, held, ...shared, ended: Number(ended)}
  if (key === null) return processingActivities.add(tx, null, {unitId, ...outside})
  await lockProvince(tx.db, unitId)
  const activity = listProcessingActivities(await selectProcessingActivities(tx.db, unitId), translator('th')).find(
    (it) => it.key === key,
  )
  if (!activity) throw notFound()
  if (version !== (activity.row?.version ?? 0)) throw conflict('refusal.changed')
  if (activity.row) await processingActivities.change(tx, activity.row, activity.isOwn ? shared : outside)
  else await processingActivities.add(tx, null, {unitId, code: key, name: activity.name, ended: 0, ...shared})
  return key
}
