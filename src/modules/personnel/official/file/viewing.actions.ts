// Records in the audit trail that a user viewed a personnel file in the course of duty, once per user, file and day.

import {type Caller, can, type Deps, recordSeen} from '#core'
import {dayBegan} from '#lib'
import {fileSubject} from '../official.ts'
import {isViewNoted} from '../official-records.store.ts'
import type {OfficialRow} from '../official-row.ts'

/** Caches the views already recorded for each database, so that reopening a file needs no query. */
const noted = new WeakMap<object, Set<string>>()
const maxCached = 20_000

/**
 * Records that the user viewed someone else's personnel file today. Skips users who see only where the official works,
 * which is not confidential.
 */
export async function noteFileViewed(deps: Deps, caller: Caller, row: OfficialRow): Promise<void> {
  const {actor, ability} = caller
  if (actor.accountId === null || actor.officialId === row.id) return
  const since = dayBegan(deps.clock.now())
  const look = `${actor.accountId} ${row.id} ${since}`
  const known = noted.get(deps.db) ?? new Set()
  noted.set(deps.db, known)
  if (known.has(look) || !can(ability, 'read', 'Official', row, 'enteredOn')) return
  if (!(await isViewNoted(deps.db, row.id, actor.accountId, since)))
    await recordSeen(deps, caller, async (tx) =>
      tx.record({
        type: 'personnel.official.viewed',
        subject: fileSubject,
        subjectId: row.id,
        unitId: row.unitId,
      }),
    )
  if (known.size >= maxCached) known.clear()
  known.add(look)
}
