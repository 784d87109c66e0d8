// Agencies that stay silent are reminded each night.

import {inWork, type Parts, type Work} from '#core'
import {keepIssued} from '#services/documents'
import type {JobRunner} from '#services/jobs'
import type {Day} from '#thai'
import {takeLetterNumber} from '../letter-number.ts'
import {type LinkClock, linkClock} from './clock.ts'
import {followAgencies} from './follow.ts'
import {enter, lockLink} from './held.ts'
import {reminderForm} from './letter.paper.ts'
import {awaitedLinks, entriesOf} from './link.store.ts'
import {linkSubject} from './link.ts'
import type {LinkTable} from './tables.ts'

function isOwed(clock: LinkClock, {lastNewsOn, reminders}: Pick<LinkTable, 'lastNewsOn' | 'reminders'>, today: Day) {
  const day = clock.nextReminder(lastNewsOn, reminders)
  return day !== null && day <= today
}

/** Gives each reminder whose day has come, also those of nights on which nothing ran. @returns how many */
export async function remind(work: Work, parts: Parts, clock: LinkClock, id: string): Promise<number> {
  for (let given = 0; ; given += 1) {
    const {link} = await lockLink(work, id)
    if (link.state !== 'sent' || !isOwed(clock, link, work.today)) return given
    const nth = (await entriesOf(work.db, [id])).filter(({kind}) => kind === 'reminder').length + 1
    const holder = {subject: linkSubject, subjectId: id, label: 'หนังสือติดตามผลของศูนย์ดำรงธรรม'}
    const letter = await takeLetterNumber(work, parts, link.unitId, holder)
    const reminder = {kind: 'reminder', nth, dueOn: link.dueOn, letter} as const
    const entryId = await enter(work, link, reminder, {reminders: link.reminders + 1})
    await keepIssued(work, parts, reminderForm, entryId, {on: work.today})
  }
}

export const remindNightly: JobRunner = async (parts, {caller, signal}) => {
  await inWork(parts, caller, followAgencies)
  const clock = await linkClock(parts, parts.db)
  let reminded = 0
  for (const link of await awaitedLinks(parts.db)) {
    if (signal.aborted) return null
    if (isOwed(clock, link, parts.clock.today()))
      reminded += await inWork(parts, caller, (work) => remind(work, parts, clock, link.id))
  }
  return {reminded}
}
