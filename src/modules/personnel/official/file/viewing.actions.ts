// Records in the trail that somebody looked at a file as part of his duties: once a day for each person and file.

import {type Caller, can, type Deps, recordSeen} from '#core'
import {dayBegan} from '#lib'
import {fileSubject} from '../official.ts'
import {isViewNoted} from '../official-records.store.ts'
import type {OfficialRow} from '../official-row.ts'

/** What this program knows to be recorded already, so that opening a file again costs nothing. */
const noted = new WeakMap<object, Set<string>>()
const maxCached = 20_000

/** Nothing is recorded for readers who see only where somebody works, because that is not confidential. */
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
