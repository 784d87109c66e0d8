// Creates the demo province's twelve dockets (disciplinary case files) by performing their steps in date order.

import {consoleActor, type Deps, transact} from '#core'
import {fixedInstantClock} from '#lib'
import {loadActorByUsername, recordSignIn} from '#services/accounts'
import {registerYear} from '#services/registers'
import {changeSetting, holidayCalendar} from '#services/settings'
import {addDays, type Day, workingDayOnOrAfter} from '#thai'
import {buildDemoCaller} from '../acting.ts'
import {seedNextMeeting} from '../committee/offer.ts'
import {demoComplaintScenarios} from './complaints.ts'
import {seedGiftDeclarations} from './gift.ts'
import {minorCases} from './minor-cases.ts'
import {seriousCases} from './serious-cases.ts'
import {officeText as text} from './texts/index.ts'

const onDay = (deps: Deps, day: Day, minutes = 0): Deps => ({
  ...deps,
  clock: fixedInstantClock(day, new Date(Date.parse(`${day}T02:00Z`) + minutes * 60_000).toISOString()),
})

export async function demo(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const calendar = await holidayCalendar(deps.db)
  const province = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('kind', '=', 'province')
    .executeTakeFirstOrThrow()
  let letters = 10
  let orders = 10
  const letter = () => `มห 0017.5/ล ${++letters}`
  const orderNumber = (day: Day) => `ลับ ${++orders}/${registerYear(day)}`
  const days = [...seriousCases, ...minorCases, ...demoComplaintScenarios]
    .flatMap((story) => {
      const scene = {deps, provinceId: province.id, docketId: '', letter, orderNumber}
      return story.map(([ago, ...deeds]) => ({ago, deeds, scene}))
    })
    .sort((a, b) => b.ago - a.ago)
  await enablePublicComplaints(onDay(deps, addDays(today, -(days[0]?.ago ?? 0))))
  for (const {ago, deeds, scene} of days) {
    const working = workingDayOnOrAfter(addDays(today, -ago), calendar) ?? addDays(today, -ago)
    for (const [at, step] of deeds.entries()) {
      scene.deps = onDay(deps, working < today ? working : today, 35 * at)
      await step(scene)
    }
  }
  await seedNextMeeting(deps)
  await seedGiftDeclarations(deps, province.id)
}

async function enablePublicComplaints(deps: Deps): Promise<void> {
  const actor = consoleActor('demo')
  const caller = await buildDemoCaller(deps, actor)
  const on = {value: 'on', reason: text.openingReason, from: null, to: null, version: 0}
  await transact(deps, caller, (tx) => changeSetting(tx, 'report.open', on))
  // The public pages name only those recipients of complaints who have signed in at least once.
  for (const account of ['hr-head', 'head-of-office', 'centre-head']) {
    const reader = await loadActorByUsername(deps, account)
    await transact(deps, {...caller, actor: reader}, (tx) => recordSignIn(tx, reader.accountId ?? ''))
  }
}
