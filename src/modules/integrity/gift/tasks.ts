// A user's pending tasks for gift declarations and for NACC-designated positions, whose holders must declare their
// interests.
import {type Action, can, canSome} from '#core'
import type {Task, TaskLoader} from '#services/tasks'
import type {Day} from '#thai'
import {listInterestsOfOfficials, listOpenPostChanges} from '../interest/interest.store.ts'
import {
  isAwaitingInterestDeclaration,
  listInterestsToDivest,
  postChangePath,
  postChangeSubject,
} from '../interest/interest.ts'
import {listOpenGifts} from './gift.store.ts'
import {giftName, giftPath, giftSubject} from './gift.ts'
import {loadPositionChangeDeadlines} from './law.ts'

export const giftTasks: TaskLoader = async (deps, {ability, actor}) => {
  const {db} = deps
  const [gifts, changes] = await Promise.all([
    canSome(ability, 'read', giftSubject) ? listOpenGifts(db, ability) : [],
    canSome(ability, 'read', postChangeSubject)
      ? listOpenPostChanges(db, ability, actor.officialId, deps.clock.today())
      : [],
  ])
  const tasks: Task[] = []
  for (const gift of gifts) {
    const may = (action: Action<'Gift'>) => can(ability, action, giftSubject, gift)
    const add = (key: string, form?: string) =>
      tasks.push({
        label: {key: `gift.task.${key}`},
        about: {key: 'gift.task.about', values: {reporter: gift.reporter, what: giftName(gift)}},
        href: giftPath(gift.id),
        // The task has no due date, because the regulation requires immediate action.
        cameOn: gift.decidedOn ?? gift.sentUpOn ?? gift.reportedOn,
        ...(form && {form: `${giftPath(gift.id)}/${form}`, isFromPaper: form === 'paper-decision'}),
        ...(key === 'decide' && {notice: key, kind: 'request'}),
      })
    if (gift.state === 'decided' && may('report')) add(gift.ruling ?? '', 'settlement')
    if (gift.state === 'reported' && may('decide')) add('decide', 'decision')
    if (gift.state === 'reported' && gift.ofGovernor === 1 && may('record'))
      add(gift.sentUpOn ? 'answer' : 'sendUp', gift.sentUpOn ? 'paper-decision' : undefined)
  }
  if (changes.length === 0) return tasks
  const own = changes.find(({officialId}) => officialId === actor.officialId)
  const [law, interests] = await Promise.all([
    loadPositionChangeDeadlines(deps, db),
    own ? listInterestsOfOfficials(db, [own.officialId]) : [],
  ])
  for (const change of changes) {
    const {id, name, effectiveOn, orderedOn} = change
    const facts = {orderedOn, tookPostOn: effectiveOn}
    const add = (key: string, dueOn: Day | null = null) =>
      tasks.push({
        label: {key: `postChange.task.${key}`},
        about: {key: 'postChange.task.about', values: {name, post: change.postTaken ?? change.postLeft ?? ''}},
        href: postChangePath(id),
        ...(key === 'declare' && {form: `${postChangePath(id)}/declaration`}),
        ...(key === 'notify' && {form: `${postChangePath(id)}/notice`}),
        ...(key === 'notify' && change.postTaken === null && {verb: {key: 'postChange.task.notifyLeft'}}),
        dueOn,
        cameOn: key === 'notify' ? orderedOn : effectiveOn,
      })
    const canNotify = can(ability, 'notify', postChangeSubject, change)
    const isOwn = change.officialId === actor.officialId
    // มาตรา 107 requires a notice to the NACC when a designated position is taken up or left, so the notice is still
    // due after the official's death.
    if (canNotify && change.naccToldOn === null) add('notify', law.dueOn('notify', facts))
    // An official who has died or left the service can no longer be asked to declare or give up interests.
    if (effectiveOn > deps.clock.today() || Number(change.hasLeft) === 1) continue
    if ((canNotify || isOwn) && isAwaitingInterestDeclaration(change)) add(isOwn ? 'declare' : 'collect')
    if (isOwn && listInterestsToDivest(change, interests).some(({givenUpOn}) => !givenUpOn))
      add('giveUp', law.dueOn('giveUp', facts))
  }
  return tasks
}
