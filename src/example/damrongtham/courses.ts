// What becomes of the example's matters: the old ones have ended, the latest stand at every step of the way.

import {type Caller, type Deps, transact} from '#core'
import {clockOn} from '#lib'
import {matters} from '#modules/damrongtham/matter/matter.store.ts'
import type {MatterTable} from '#modules/damrongtham/matter/tables.ts'
import {closeMatter} from '#modules/damrongtham/telling/closing.actions.ts'
import {unitNamed} from '#modules/personnel'
import {addDays, type Day, daysBetween} from '#thai'
import {consumerDemo} from './consumer.ts'
import {type LinkStory, linkDemo} from './link.ts'
import type {Story} from './stories.ts'
import {type DemoAct, tellingDemo} from './telling.ts'

export type Example = {matter: MatterTable; story: Story; at: number}

/** The district that has an account in the example answers for all its matters. */
const withContact = 'ดอนตาล'

/** Only some go to an agency, as a signed letter takes the longest to make. */
function linkOf({matter, at}: Example, age: number): LinkStory['until'] | null {
  if (age > 60) return at % 8 === 0 ? 'checked' : null
  if (matter.district === withContact) return age > 30 ? 'sent' : age > 9 ? 'answered' : 'at-work'
  if (at % 2 === 1) return null
  if (age < 9) return (['proposed', 'sent', 'not-ours'] as const)[at % 3] ?? null
  return age > 11 && at % 4 === 0 ? 'checked' : at % 3 === 0 ? 'answered' : 'sent'
}

export async function takeAlong(deps: Deps, head: Caller, examples: readonly Example[]): Promise<void> {
  const today = deps.clock.today()
  const ageOf = ({matter}: Example) => daysBetween(matter.receivedOn, today)
  const take = ({matter}: Example, day: Day, ...steps: DemoAct[]) => tellingDemo(deps, head, matter.id, day, steps)
  const seen = examples.filter((each) => ageOf(each) > 1)
  const accusation = seen.findLast(({story}) => story.topic === 'การใช้อำนาจของเจ้าหน้าที่รัฐ')
  // recent ones, because their meetings are recorded today and the time for mediation runs out
  const disputes = seen.filter((each) => each.story.nature === 'consumer' && ageOf(each) < 85).slice(-6)
  const links = new Map<Example, LinkStory>()
  const ours: Example[] = []
  for (const each of seen) {
    const {matter, story, at} = each
    const isAdvice = story.agency === '' && story.nature !== 'consumer'
    const first = each === accusation ? 'handed-over' : isAdvice ? (at % 9 === 0 ? 'referred' : 'advised') : 'ours'
    await take(each, matter.receivedOn, first)
    if (first !== 'ours' || disputes.includes(each)) continue
    const until = story.agency === '' ? null : linkOf(each, ageOf(each))
    const unit = until && matter.district !== withContact && (await unitNamed(deps.db, story.agency))
    if (until) links.set(each, {matter, until, answer: story.end, ...(unit && {agency: unit.name})})
    if (!until || until === 'checked') ours.push(each)
  }
  await linkDemo(deps, [...links.values()])
  for (const each of ours) {
    const {matter, story, at} = each
    const days = links.has(each) ? 14 : 5 + (at % 10)
    const day = addDays(matter.receivedOn, days)
    if (ageOf(each) < (links.has(each) ? 25 : days)) continue
    if (at % 7 === 3) await take(each, day, 'not-solved', 'result')
    else if (at % 31 === 5) await take(each, day, 'progress', 'withdrawn')
    else {
      await transact({...deps, clock: clockOn(day)}, head, async (tx) => {
        const {version} = await matters.locked(tx, matter.id, null)
        await closeMatter(tx, deps, matter.id, {outcome: 'solved', words: story.end, elsewhere: null, version})
      })
      await take(each, day, 'result', ...(at % 3 === 0 ? ['helped' as const] : []))
    }
  }
  await transact(deps, head, async (tx) => {
    await consumerDemo(
      tx,
      deps,
      disputes.map(({matter}) => matter),
    )
  })
}
