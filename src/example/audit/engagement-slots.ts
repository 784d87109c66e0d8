// Places the example's auditors in the schedule, as the chief auditor would.

import {placeSlot} from '#modules/audit/planning/schedule/slot.actions.ts'
import {warningKinds} from '#modules/audit/planning/schedule/slot.ts'
import {addDays, type Day, fiscalYearStart} from '#thai'
import type {Telling} from './engagement-deeds.ts'

/** Keeps a slot within the year of its plan, even if today is early or late in the year. */
function withinYear(day: Day, year: number): Day {
  const first = fiscalYearStart(year)
  const last = addDays(fiscalYearStart(year + 1), -1)
  if (day < first) return first
  return day > last ? last : day
}

/** Depending on today's date, there may be more warnings. The chief auditor accepts them all with the same reason. */
export function placed({story, ids, officials, put, later}: Telling): void {
  for (const {who, from, to, days, inYear} of story.slots ?? [])
    put(-24, 'chief-auditor', (tx) => {
      const on = (day: number) =>
        withinYear(inYear ? addDays(fiscalYearStart(story.year), day) : later(day), story.year)
      return placeSlot(tx, {
        what: `engagement.${ids.engagement}`,
        officialId: officials[who],
        fromDay: on(from),
        toDay: on(to),
        personDays: days,
        accept: [...warningKinds],
        reason: 'ลาพักผ่อนสามวันในช่วงนี้ งานเสร็จทันตามแผน',
      })
    })
}
