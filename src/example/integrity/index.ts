// The twelve dockets of the example province, written day by day.

import {console as consoleActor, inWork, type Parts} from '#core'
import {clockAt} from '#lib'
import {checkSecrets} from '#modules/compliance'
import {changeSetting, holidayCalendar} from '#services/settings'
import {addDays, type Day, firstWorkingDay} from '#thai'
import {complaints} from './complaints.ts'
import {giftsDemo} from './gift.ts'
import {minorCases} from './minor-cases.ts'
import {seriousCases} from './serious-cases.ts'

const onDay = (parts: Parts, day: Day, minutes = 0): Parts => ({
  ...parts,
  clock: clockAt(day, new Date(Date.parse(`${day}T02:00Z`) + minutes * 60_000).toISOString()),
})

export async function demo(parts: Parts): Promise<void> {
  const [today, calendar] = [parts.clock.today(), await holidayCalendar(parts.db)]
  const province = await parts.db
    .selectFrom('unit')
    .select('id')
    .where('kind', '=', 'province')
    .executeTakeFirstOrThrow()
  let letters = 10
  const letter = () => `มห 0017.5/ล ${++letters}`
  const days = [...seriousCases, ...minorCases, ...complaints]
    .flatMap((story) => {
      const scene = {parts, provinceId: province.id, docketId: '', letter}
      return story.map(([ago, ...deeds]) => ({ago, deeds, scene}))
    })
    .sort((a, b) => b.ago - a.ago)
  await openReport(onDay(parts, addDays(today, -(days[0]?.ago ?? 0))))
  for (const {ago, deeds, scene} of days) {
    const working = firstWorkingDay(addDays(today, -ago), calendar) ?? addDays(today, -ago)
    for (const [at, deed] of deeds.entries()) {
      scene.parts = onDay(parts, working < today ? working : today, 35 * at)
      await deed(scene)
    }
  }
  await giftsDemo(parts, province.id)
  await checkSecrets(parts, {})
}

async function openReport(parts: Parts): Promise<void> {
  const actor = consoleActor('demo')
  const caller = {actor, ability: await parts.abilityOf(actor), address: null, requestId: null}
  const on = {value: 'on', reason: 'เปิดรับเรื่องร้องเรียนทางเว็บไซต์', from: null, to: null, version: 0}
  await inWork(parts, caller, (work) => changeSetting(work, 'report.open', on))
}
