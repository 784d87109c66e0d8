import {canSome, type Module} from '#core'
import type {Task, Tile} from '#services/tasks'
import type {NavEntry} from '#web'
import type {Bucket} from './link.store.ts'
import {isOverdue, linkPath, linkSubject, linksPath} from './link.ts'
import {liveCounts, waitingFor} from './tasks.store.ts'

/** The list has the others. */
const mostTasks = 30

export const linkTasks: NonNullable<Module['tasks']> = async ({db, clock}, {ability}) => {
  const waiting = (action: 'answer' | 'edit') =>
    canSome(ability, action, linkSubject) ? waitingFor(db, ability, action, mostTasks) : []
  return (await Promise.all([waiting('answer'), waiting('edit')])).flat().map((link): Task => {
    const {state, title, agencyName, lastNewsOn} = link
    const href = linkPath(link.id)
    if (state !== 'sent') {
      const about = {key: 'link.task.about', values: {title, of: agencyName}}
      const more = {...(lastNewsOn && {cameOn: lastNewsOn}), ...(state === 'returned' && {notice: state})}
      return {label: {key: `link.task.${state}`}, about, href, dueOn: null, ...more}
    }
    const taskKind = link.reminders > 0 ? 'reminded' : link.receivedOn === null ? 'receipt' : 'answer'
    const about = {key: 'link.task.about', values: {title, of: link.letter ?? ''}}
    // a new letter is to be looked at now, not among what is due in weeks
    const isNew = taskKind === 'receipt' && !isOverdue(link, clock.today())
    const days = isNew ? {dueOn: null, cameOn: link.sentOn ?? clock.today()} : {dueOn: link.dueOn}
    return {
      label: {key: `link.task.${taskKind}`},
      about,
      href,
      ...days,
      ...(taskKind !== 'answer' && {notice: 'asked'}),
    }
  })
}

export const linkTiles: NonNullable<Module['tiles']> = async ({db, clock}, {ability}) => {
  if (!canSome(ability, 'open', linkSubject)) return []
  const counts = await liveCounts(db, ability, clock.today())
  const sent = counts.find(({state}) => state === 'sent')
  const proposed = counts.find(({state}) => state === 'proposed')
  const tile = (bucket: Bucket, count: number | undefined, tone: Tile['tone']): Tile[] =>
    Number(count) > 0
      ? [{label: {key: `link.tile.${bucket}`}, count: Number(count), href: `${linksPath}?show=${bucket}`, tone}]
      : []
  const canEdit = canSome(ability, 'edit', linkSubject)
  const toChase = {label: {key: 'link.tile.chase'}, tone: 'breached', dueOn: sent?.firstDueOn ?? null} as const
  return [
    ...tile('overdue', sent?.overdue, 'info').map((it) => (canEdit ? {...it, ...toChase} : it)),
    ...(canEdit ? [...tile('reminded', sent?.reminded, 'due'), ...tile('proposed', proposed?.links, 'info')] : []),
    ...tile('sent', sent?.links, 'info'),
  ]
}

export const linkNav: NavEntry = {
  label: 'link.nav',
  href: linksPath,
  group: 'complaints',
  order: 4,
  shows: (ability, actor) =>
    canSome(ability, 'edit', linkSubject) ? actor.kind === 'account' : canSome(ability, 'answer', linkSubject),
}
