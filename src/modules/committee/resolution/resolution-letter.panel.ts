import {can, translator} from '#core'
import type {TaskLoader} from '#services/tasks'
import {callout, type PanelLoader, withQuery} from '#web'
import {listAgendaItemParties} from '../agenda/agenda-item.store.ts'
import {listTaskOwnerNames} from '../assignment/assignment.ts'
import {listResolutionTasks, resolutions} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'
import {isResolutionLetterOutdated} from './resolution-letter.page.ts'
import {listPossiblyOutdatedLetters, listResolutionLetters} from './resolution-letter.store.ts'
import {listNamesWithoutLetter, resolutionLetterPath, resolutionLettersPath} from './resolution-letter.ts'

const maxUnfoldedNames = 5

/** Shows the secretary, beside a resolution, who was notified of it by letter and who was not. */
export const resolutionLetterPanels: PanelLoader = async ({db}, {ability}, {subject, id}, lang) => {
  const resolution = subject === resolutionSubject ? await resolutions.one(db, ability, id) : undefined
  if (!resolution || !can(ability, 'edit', resolutionSubject, resolution)) return []
  const t = translator(lang)
  const letters = await listResolutionLetters(db, id)
  const outdated = await Promise.all(letters.map((row) => isResolutionLetterOutdated(db, row.id)))
  const warning = callout('attention', null, t('resolutionLetter.outdated'))
  const parties = await listAgendaItemParties(db, [resolution.itemId])
  const tasks = await listResolutionTasks(db, id)
  const named = [...parties.map(({name}) => name), ...listTaskOwnerNames(tasks)]
  const untold = listNamesWithoutLetter(named, letters)
  const write = (concerned: string) => withQuery(`${resolutionLettersPath(id)}/new`, {to: concerned})
  return [
    {
      view: 'committee/resolution/_letters',
      model: {
        letters: letters.map((row, at) => ({
          outdated: outdated[at] ? warning : null,
          to: row.addressee,
          sent: row.letter === null ? null : t('resolutionLetter.sent', {letter: row.letter, day: row.sentOn ?? ''}),
          edit: resolutionLetterPath(row),
          print: `${resolutionLetterPath(row)}/print`,
          remove: `${resolutionLetterPath(row)}/removal`,
        })),
        untold: untold.map((name) => ({name, href: write(name)})),
        showsUntold: untold.length <= maxUnfoldedNames,
        write: `${resolutionLettersPath(id)}/new`,
      },
    },
  ]
}

/**
 * Lists a task for each sent letter about a committee resolution that is now out of date. The secretary must correct
 * the letter or send a new one to the same addressee.
 */
export const loadOutdatedLetterTasks: TaskLoader = async ({db}, {ability}) => {
  const tasks = []
  for (const {id, resolutionId, addressee} of await listPossiblyOutdatedLetters(db, ability)) {
    const last = (await listResolutionLetters(db, resolutionId)).findLast(
      (it) => it.sentOn && it.addressee === addressee,
    )
    if (last?.id !== id || !(await isResolutionLetterOutdated(db, id))) continue
    const about = {key: 'resolutionLetter.sent', values: {letter: last.letter ?? '', day: last.sentOn ?? ''}}
    tasks.push({label: {key: 'resolutionLetter.tile'}, about, href: resolutionLetterPath(last)})
  }
  return tasks
}
