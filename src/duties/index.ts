// The office's standing duties: one pattern for the items of a year, with ethics, openness and PMQA built on it.
import {canSome} from '../platform/access/ability.ts'
import {later} from '../platform/later.ts'
import type {Slice} from '../platform/slice.ts'
import {dutyRecords} from './duty.store.ts'
import {dutiesAddress, dutySubject} from './duty.ts'

export {dutyById, dutyOfYear, insiders, itemsOf, provinceFor} from './duty.store.ts'
export {type DutyKind, dutiesAddress, dutyAddress, dutySubject} from './duty.ts'

export const openDuty = later(async () => (await import('./year/year.actions.ts')).openDuty)
export const exampleYears = later(async () => (await import('./example-years.ts')).exampleYears)

const itemTasks = later(async () => (await import('./my-work.ts')).itemTasks)

export const duties: Slice = {
  name: 'duties',
  nav: [
    {
      label: 'duty.many',
      href: dutiesAddress,
      icon: 'calendar',
      seldom: () => true,
      shows: (ability) => canSome(ability, 'read', dutySubject),
    },
  ],
  pages: {under: ['duties'], read: async () => (await import('./routes.ts')).routes},
  records: {
    ...dutyRecords,
  },
  tiles: later(async () => (await import('./my-work.ts')).laggingTiles),
  tasks: async (...asked) => (await Promise.all([itemTasks(...asked)])).flat(),
  firstPage: later(async () => (await import('./calendar/calendar.ts')).calendarPanel),
  sends: async () => [
    (await import('./evidence/live.ts')).evidencePaper,
    (await import('./year/year.paper.ts')).yearPaper,
  ],
  demo: async (parts) => (await import('./demo.ts')).demo(parts),
}
