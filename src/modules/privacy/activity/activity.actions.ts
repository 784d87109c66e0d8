import {type Tx, translator} from '#core'
import {conflict, notFound} from '#lib'
import {lockProvince} from '#modules/personnel'
import type {State} from '#web'
import {readForm} from '#web/fields'
import {ownProvince} from '../law.ts'
import {activities, activityRows, activitySubject} from './activity.store.ts'
import {activitiesOf, outsideInput, ownInput} from './activity.ts'

/** Completes one of Mukda's own, or writes one outside it; `key` is null for a new one. @returns its key */
export async function keepActivity(tx: Tx, key: string | null, body: State['body']): Promise<string> {
  const unitId = await ownProvince(tx.db)
  tx.require('edit', activitySubject, {unitId})
  if (key === null) return activities.add(tx, null, {unitId, ...readForm(outsideInput, body)})
  await lockProvince(tx.db, unitId)
  const activity = activitiesOf(await activityRows(tx.db, unitId), translator('th')).find((it) => it.key === key)
  if (!activity) throw notFound()
  const {row, isOwn, name} = activity
  const input = readForm(isOwn ? ownInput : outsideInput, body)
  if (Number(body.version ?? 0) !== (row?.version ?? 0)) throw conflict('refusal.changed')
  if (row) await activities.change(tx, row, input)
  else await activities.add(tx, null, {unitId, code: key, name, ended: 0, ...input})
  return key
}
