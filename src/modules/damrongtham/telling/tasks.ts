// The centre's tasks: triaging matters, notifying petitioners, closing matters and reading petitioners' messages.

import {type Caller, can, type Deps} from '#core'
import type {Task} from '#services/tasks'
import {addDays, type Day} from '#thai'
import {answerClock, matterNumber, matterPath, matterSubject} from '../matter/matter.ts'
import {answerDeadline} from './deadline.ts'
import {unanswered, untoldJoined, waitingMatters} from './telling.store.ts'
import {closedBy} from './telling.ts'

/** The maximum number of tasks per query. Further matters appear only in the list of matters. */
const most = 40
const recentDays = 90

type Waiting = Awaited<ReturnType<typeof waitingMatters>>[number]

/**
 * The form that each task opens. Triage and reading tasks open the matter's page instead, because it shows the
 * petitioner's text.
 */
const forms: Record<string, string> = {tell: 'telling', result: 'telling', close: 'closing'}

const taskOf = (matter: Waiting, name: string, days: {dueOn?: Day | null; cameOn?: Day}): Task => ({
  label: {key: `telling.task.${name}`},
  about: {key: 'telling.task.about', values: {number: matterNumber(matter), title: matter.title}},
  href: matterPath(matter.id),
  ...(name in forms && {form: `${matterPath(matter.id)}/${forms[name]}`}),
  ...((name === 'sort' || name === 'read') && {kind: 'request'}),
  ...days,
})

export async function tellingTasks(deps: Deps, {ability}: Caller): Promise<Task[]> {
  const {db, clock} = deps
  const [dueOf, waiting, joined, recent] = await Promise.all([
    answerDeadline(deps),
    waitingMatters(db, ability, most),
    untoldJoined(db, ability, most),
    unanswered(db, ability, addDays(clock.today(), -recentDays), most),
  ])
  const daysOf = (matter: Waiting, cameOn: Day) =>
    answerClock(matter).toldOn === null && matter.replyWay !== 'none' ? {dueOn: dueOf(matter)} : {cameOn}
  const tasks = [...waiting, ...joined].flatMap((matter): Task[] => {
    const {state, receivedOn, replyWay, toldOn} = matter
    if (state === 'new') return [taskOf(matter, 'sort', daysOf(matter, receivedOn))]
    if (replyWay !== 'none' && (state === 'checked' ? !matter.hasResult : toldOn === null))
      return [taskOf(matter, state === 'checked' ? 'result' : 'tell', daysOf(matter, receivedOn))]
    return can(ability, closedBy(matter), matterSubject, matter) ? [taskOf(matter, 'close', {cameOn: receivedOn})] : []
  })
  const more = recent.map((matter) =>
    matter.kind === 'added'
      ? taskOf(matter, 'read', {cameOn: matter.onDay})
      : taskOf(matter, 'result', daysOf(matter, matter.onDay)),
  )
  return [...new Map([...tasks, ...more].map((task) => [`${task.href} ${task.label.key}`, task])).values()]
}
