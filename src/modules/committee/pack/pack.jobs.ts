import type {Caller, Deps} from '#core'
import {type JobRunner, planJob} from '#services/jobs'
import {readEnclosuresJob} from '../agenda/agenda-item.ts'
import {readAgain, readEnclosures} from '../agenda/enclosure.ts'
import {nextToReadAgain, unreadEnclosures} from '../agenda/papers.store.ts'
import {meetingById} from '../meeting/meeting.store.ts'
import {numberPack} from './number-pack.ts'

async function numberInvited(deps: Deps, caller: Caller, meetingId: string): Promise<void> {
  const row = await meetingById(deps.db, meetingId)
  if (row?.noticeSentOn) await numberPack(deps, {row, caller, member: null})
}

export const numberChangedPack: JobRunner = async (deps, {caller, payload}) => {
  await numberInvited(deps, caller, String(payload.meetingId))
  return {}
}

/**
 * The job that prepares enclosures for meeting packs. It processes new files first, then files that are due for a
 * retry, and schedules its own next run.
 */
export const readNewEnclosures: JobRunner = async (deps, {caller, signal}) => {
  const begunAt = deps.clock.now()
  while (!signal.aborted) {
    const files = await unreadEnclosures(deps.db, null)
    const next = await nextToReadAgain(deps.db)
    if (files.length > 0) await readEnclosures(deps, caller, files)
    else if (next?.retryAt && next.retryAt <= begunAt) {
      // Number the pack before the file is reconverted, because members may have printed its old pages.
      await numberInvited(deps, caller, next.meetingId)
      await readAgain(deps, caller, next)
    } else {
      if (next?.retryAt && deps.config.libreOffice)
        await planJob(deps.db, {kind: readEnclosuresJob, slot: readEnclosuresJob, runAt: next.retryAt})
      return {}
    }
  }
  return null
}
