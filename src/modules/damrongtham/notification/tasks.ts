// The centre's tasks: triaging matters, notifying petitioners, closing matters and reading petitioners' messages.

import {type Caller, can, type Deps} from '#core'
import type {Task} from '#services/tasks'
import {addDays, type Day} from '#thai'
import {getPetitionerResponseTimeline, matterNumber, matterPath, matterSubject} from '../matter/matter.ts'
import {loadAnswerDeadlineCalculator} from './deadline.ts'
import {
  listMattersAwaitingReply,
  listMattersNeedingCentreAction,
  listUnnotifiedJoinedMatters,
} from './notification.store.ts'
import {matterClosingPermission} from './notification.ts'

/** The maximum number of tasks per query. Further matters appear only in the list of matters. */
const maxTasks = 40
const recentDays = 90

type PendingMatter = Awaited<ReturnType<typeof listMattersNeedingCentreAction>>[number]

/**
 * The form that each task opens. Triage and reading tasks open the matter's page instead, because it shows the
 * petitioner's text.
 */
const forms: Record<string, string> = {tell: 'telling', result: 'telling', close: 'closing'}

const buildTask = (matter: PendingMatter, name: string, days: {dueOn?: Day | null; cameOn?: Day}): Task => ({
  label: {key: `telling.task.${name}`},
  about: {key: 'telling.task.about', values: {number: matterNumber(matter), title: matter.title}},
  href: matterPath(matter.id),
  ...(name in forms && {form: `${matterPath(matter.id)}/${forms[name]}`}),
  ...((name === 'sort' || name === 'read') && {kind: 'request'}),
  ...days,
})

export async function centreMatterTasks(deps: Deps, {ability}: Caller): Promise<Task[]> {
  const {db, clock} = deps
  const [dueOf, waiting, joined, recent] = await Promise.all([
    loadAnswerDeadlineCalculator(deps),
    listMattersNeedingCentreAction(db, ability, maxTasks),
    listUnnotifiedJoinedMatters(db, ability, maxTasks),
    listMattersAwaitingReply(db, ability, addDays(clock.today(), -recentDays), maxTasks),
  ])
  const daysOf = (matter: PendingMatter, cameOn: Day) =>
    getPetitionerResponseTimeline(matter).toldOn === null && matter.replyWay !== 'none'
      ? {dueOn: dueOf(matter)}
      : {cameOn}
  const tasks = [...waiting, ...joined].flatMap((matter): Task[] => {
    const {state, receivedOn, replyWay, toldOn} = matter
    if (state === 'new') return [buildTask(matter, 'sort', daysOf(matter, receivedOn))]
    if (replyWay !== 'none' && (state === 'checked' ? !matter.hasResult : toldOn === null))
      return [buildTask(matter, state === 'checked' ? 'result' : 'tell', daysOf(matter, receivedOn))]
    return can(ability, matterClosingPermission(matter), matterSubject, matter)
      ? [buildTask(matter, 'close', {cameOn: receivedOn})]
      : []
  })
  const more = recent.map((matter) =>
    matter.kind === 'added'
      ? buildTask(matter, 'read', {cameOn: matter.onDay})
      : buildTask(matter, 'result', daysOf(matter, matter.onDay)),
  )
  return [...new Map([...tasks, ...more].map((task) => [`${task.href} ${task.label.key}`, task])).values()]
}
