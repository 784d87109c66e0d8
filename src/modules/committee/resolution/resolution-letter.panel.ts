import {can, translator} from '#core'
import type {ReadTasks} from '#services/tasks'
import {callout, type PanelsFor, withQuery} from '#web'
import {partiesOf} from '../agenda/agenda-item.store.ts'
import {ownerNames} from '../assignment/assignment.ts'
import {resolutions, tasksOf} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'
import {isOutdated} from './resolution-letter.page.ts'
import {lettersCorrectedSince, lettersOf} from './resolution-letter.store.ts'
import {letterPath, lettersPath, untoldOf} from './resolution-letter.ts'

/** Shows the secretary, beside a resolution, who was notified of it by letter and who was not. */
export const resolutionLetterPanels: PanelsFor = async ({db}, {ability}, {subject, id}, lang) => {
  const resolution = subject === resolutionSubject ? await resolutions.one(db, ability, id) : undefined
  if (!resolution || !can(ability, 'edit', resolutionSubject, resolution)) return []
  const t = translator(lang)
  const letters = await lettersOf(db, id)
  const outdated = await Promise.all(letters.map((row) => isOutdated(db, row.id)))
  const warning = callout('attention', null, t('resolutionLetter.outdated'))
  const parties = await partiesOf(db, [resolution.itemId])
  const tasks = await tasksOf(db, id)
  const named = [...parties.map(({name}) => name), ...ownerNames(tasks)]
  const write = (concerned: string) => withQuery(`${lettersPath(id)}/new`, {to: concerned})
  return [
    {
      view: 'committee/resolution/_letters',
      model: {
        letters: letters.map((row, at) => ({
          outdated: outdated[at] ? warning : null,
          to: row.addressee,
          sent: row.letter === null ? null : t('resolutionLetter.sent', {letter: row.letter, day: row.sentOn ?? ''}),
          edit: letterPath(row),
          print: `${letterPath(row)}/print`,
          remove: `${letterPath(row)}/removal`,
        })),
        untold: untoldOf(named, letters).map((name) => ({name, href: write(name)})),
        write: `${lettersPath(id)}/new`,
      },
    },
  ]
}

/** Asks the secretary to correct an outdated letter, or to send its addressee a new one. */
export const letterTasks: ReadTasks = async ({db}, {ability}) => {
  const tasks = []
  for (const {id, resolutionId, addressee} of await lettersCorrectedSince(db, ability)) {
    const last = (await lettersOf(db, resolutionId)).findLast((it) => it.sentOn && it.addressee === addressee)
    if (last?.id !== id || !(await isOutdated(db, id))) continue
    const about = {key: 'resolutionLetter.sent', values: {letter: last.letter ?? '', day: last.sentOn ?? ''}}
    tasks.push({label: {key: 'resolutionLetter.tile'}, about, href: letterPath(last)})
  }
  return tasks
}
