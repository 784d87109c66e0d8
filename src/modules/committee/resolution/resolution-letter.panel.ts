import {can, translator} from '#core'
import {type PanelsFor, withQuery} from '#web'
import {partiesOf} from '../agenda/agenda-item.store.ts'
import {resolutions, tasksOf} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'
import {lettersOf} from './resolution-letter.store.ts'
import {letterPath, lettersPath, untoldOf} from './resolution-letter.ts'

/** Shows the secretary, beside a resolution, who was told of it by letter and who was not. */
export const resolutionLetterPanels: PanelsFor = async ({db}, {ability}, {subject, id}, lang) => {
  const resolution = subject === resolutionSubject ? await resolutions.one(db, ability, id) : undefined
  if (!resolution || !can(ability, 'edit', resolutionSubject, resolution)) return []
  const t = translator(lang)
  const letters = await lettersOf(db, id)
  const parties = await partiesOf(db, [resolution.itemId])
  const tasks = await tasksOf(db, id)
  const named = [...parties.map(({name}) => name), ...tasks.map(({who}) => who)]
  const write = (concerned: string) => withQuery(`${lettersPath(id)}/new`, {to: concerned})
  return [
    {
      view: 'committee/resolution/_letters',
      model: {
        letters: letters.map((row) => ({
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
