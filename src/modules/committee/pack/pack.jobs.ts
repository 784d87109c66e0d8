import type {Caller, Deps} from '#core'
import {type JobRunner, scheduleJob} from '#services/jobs'
import {renderEnclosuresJobName} from '../agenda/agenda-item.ts'
import {renderEnclosures, rerenderEnclosure} from '../agenda/enclosure.ts'
import {findNextEnclosureToRetry, listUnrenderedEnclosures} from '../agenda/papers.store.ts'
import {meetingById} from '../meeting/meeting.store.ts'
import {numberPackPages} from './number-pack.ts'

async function numberPackIfNoticeSent(deps: Deps, caller: Caller, meetingId: string): Promise<void> {
  const row = await meetingById(deps.db, meetingId)
  if (row?.noticeSentOn) await numberPackPages(deps, {row, caller, member: null})
}

export const renumberMeetingPackPages: JobRunner = async (deps, {caller, payload}) => {
  await numberPackIfNoticeSent(deps, caller, String(payload.meetingId))
  return {}
}

/**
 * The job that prepares enclosures for meeting packs. It processes new files first, then files that are due for a
 * retry, and schedules its own next run.
 */
export const renderPendingEnclosures: JobRunner = async (deps, {caller, signal}) => {
  const begunAt = deps.clock.now()
  while (!signal.aborted) {
    const files = await listUnrenderedEnclosures(deps.db, null)
    const next = await findNextEnclosureToRetry(deps.db)
    if (files.length > 0) await renderEnclosures(deps, caller, files)
    else if (next?.retryAt && next.retryAt <= begunAt) {
      // Stores the meeting pack's current page numbers before the file is converted to PDF again, because members may
      // already have printed the old pages.
      await numberPackIfNoticeSent(deps, caller, next.meetingId)
      await rerenderEnclosure(deps, caller, next)
    } else {
      if (next?.retryAt && deps.config.libreOffice)
        await scheduleJob(deps.db, {kind: renderEnclosuresJobName, slot: renderEnclosuresJobName, runAt: next.retryAt})
      return {}
    }
  }
  return null
}
