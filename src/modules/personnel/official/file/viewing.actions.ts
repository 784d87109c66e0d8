// Records in the audit trail that a user viewed a personnel file in the course of duty, once per user, file and day.

import {type Caller, can, type Deps, recordReadAccess} from '#core'
import {startOfBangkokDay} from '#lib'
import {officialFileViewSubject} from '../official.ts'
import {isFileViewRecorded} from '../official-records.store.ts'
import type {OfficialRow} from '../official-row.ts'

/** Caches the views already recorded for each database, so that reopening a file needs no query. */
const recordedViews = new WeakMap<object, Set<string>>()
const maxCached = 20_000

/**
 * Records that the user viewed someone else's personnel file today. Skips users who see only where the official works,
 * which is not confidential.
 */
export async function recordPersonnelFileView(deps: Deps, caller: Caller, row: OfficialRow): Promise<void> {
  const {actor, ability} = caller
  if (actor.accountId === null || actor.officialId === row.id) return
  const since = startOfBangkokDay(deps.clock.now())
  const viewKey = `${actor.accountId} ${row.id} ${since}`
  const known = recordedViews.get(deps.db) ?? new Set()
  recordedViews.set(deps.db, known)
  if (known.has(viewKey) || !can(ability, 'read', 'Official', row, 'enteredOn')) return
  if (!(await isFileViewRecorded(deps.db, row.id, actor.accountId, since)))
    await recordReadAccess(deps, caller, async (tx) =>
      tx.record({
        type: 'personnel.official.viewed',
        subject: officialFileViewSubject,
        subjectId: row.id,
        unitId: row.unitId,
      }),
    )
  if (known.size >= maxCached) known.clear()
  known.add(viewKey)
}
