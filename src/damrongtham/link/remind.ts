// Agencies that stay silent are reminded each night.
import type {JobRunner} from '../../platform/jobs/index.ts'
import type {Day} from '../../platform/thai/day.ts'
import {inWork, type Work} from '../../platform/work.ts'
import {type LinkClock, linkClock} from './clock.ts'
import {followAgencies} from './follow.ts'
import {enter, lockLink} from './held.ts'
import {awaitedLinks, entriesOf} from './link.store.ts'
import type {LinkTable} from './tables.ts'

function isOwed(clock: LinkClock, {lastNewsOn, reminders}: Pick<LinkTable, 'lastNewsOn' | 'reminders'>, today: Day) {
  const day = clock.nextReminder(lastNewsOn, reminders)
  return day !== null && day <= today
}

/** Gives each reminder whose day has come, also those of nights on which nothing ran. @returns how many */
export async function remind(work: Work, clock: LinkClock, id: string): Promise<number> {
  for (let given = 0; ; given += 1) {
    const {link} = await lockLink(work, id)
    if (link.state !== 'sent' || !isOwed(clock, link, work.today)) return given
    const nth = (await entriesOf(work.db, [id])).filter(({kind}) => kind === 'reminder').length + 1
    await enter(work, link, {kind: 'reminder', nth, dueOn: link.dueOn}, {reminders: link.reminders + 1})
  }
}

export const remindNightly: JobRunner = async (parts, {caller, signal}) => {
  await inWork(parts, caller, followAgencies)
  const clock = await linkClock(parts, parts.db)
  let reminded = 0
  for (const link of await awaitedLinks(parts.db)) {
    if (signal.aborted) return null
    if (isOwed(clock, link, parts.clock.today()))
      reminded += await inWork(parts, caller, (work) => remind(work, clock, link.id))
  }
  return {reminded}
}
