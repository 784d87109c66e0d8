// The tasks of NACC-designated positions, whose holders must declare their interests.
import {can, type Deps} from '#core'
import {formatResultKey, listRuleDeadlines} from '#modules/compliance'
import {
  audienceWithPermission,
  defineDeadlineSource,
  defineTaskSource,
  summariseAsOneLine,
  type Task,
} from '#services/tasks'
import {positionChangeRules} from '../gift/law.ts'
import {listOpenPostChanges} from './interest.store.ts'
import {interestsPath, isAwaitingInterestDeclaration, postChangePath, postChangeSubject} from './interest.ts'
import type {PostChangeTable} from './tables.ts'

const rules = Object.values(positionChangeRules)

async function listChangesWithDeadlines(deps: Deps) {
  const today = deps.clock.today()
  const deadlines = Map.groupBy(await listRuleDeadlines(deps, rules), ({subjectId}) => subjectId)
  return (await listOpenPostChanges(deps.db, [...deadlines.keys()], today)).map((change) => ({
    change,
    deadlines: deadlines.get(change.id) ?? [],
    // An official who has died or left the service can no longer be asked to declare or give up interests.
    holdsPost: change.effectiveOn <= today && Number(change.hasLeft) !== 1,
  }))
}

const buildChangeTask = (change: PostChangeTable, key: string): Task => ({
  label: {key: `postChange.task.${key}`},
  about: {key: 'postChange.task.about', values: {name: change.name, post: change.postTaken ?? change.postLeft ?? ''}},
  href: postChangePath(change.id),
  ...(key === 'declare' && {form: `${postChangePath(change.id)}/declaration`}),
  ...(key === 'notify' && {form: `${postChangePath(change.id)}/notice`}),
  ...(key === 'notify' && change.postTaken === null && {verb: {key: 'postChange.task.notifyLeft'}}),
  cameOn: key === 'notify' ? change.orderedOn : change.effectiveOn,
})

const changeReaders = audienceWithPermission('read', postChangeSubject)

export const postChangeDeadlines = defineDeadlineSource(changeReaders, {
  rules,
  list: async (deps) =>
    (await listChangesWithDeadlines(deps)).flatMap(({change, deadlines, holdsPost}) =>
      deadlines.flatMap((deadline) => {
        // มาตรา 107 requires a notice to the NACC when a designated position is taken up or left, so the notice is
        // still due after the official's death.
        const isNotice = deadline.ruleId === positionChangeRules.notify
        return isNotice || holdsPost ? {change, isNotice, dueOn: deadline.dueOn, duty: formatResultKey(deadline)} : []
      }),
    ),
  toTasks: (_, {actor, ability}, open) =>
    open.flatMap(({change, isNotice, dueOn, duty}) => {
      const task = (key: string) => ({...buildChangeTask(change, key), dueOn, duty})
      if (!isNotice && change.officialId === actor.officialId) return task('giveUp')
      return can(ability, 'notify', postChangeSubject, change) ? task(isNotice ? 'notify' : 'chaseGiveUp') : []
    }),
  summariseOverdue: (_, {ability}, overdue) =>
    summariseAsOneLine(
      'postChange.task.overdue',
      interestsPath,
      overdue.filter(({change}) => can(ability, 'list', postChangeSubject, change)).length,
    ),
})

export const interestDeclarationTasks = defineTaskSource(changeReaders, async (deps, {actor, ability}) =>
  (await listChangesWithDeadlines(deps)).flatMap(({change, holdsPost}) => {
    if (!holdsPost || !isAwaitingInterestDeclaration(change)) return []
    if (change.officialId === actor.officialId) return buildChangeTask(change, 'declare')
    return can(ability, 'notify', postChangeSubject, change) ? buildChangeTask(change, 'collect') : []
  }),
)
