import {type Ability, type Deps, translator} from '#core'
import type {Panel, PanelLoader} from '#web'
import {meetingSubject} from '../meeting/meeting.ts'
import {resolutions} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {minutesExtractPath} from './minutes.paper.ts'
import {visibleMinutes} from './minutes.store.ts'
import {minutesPath, minutesTones} from './minutes.ts'

/** Shows the state of the minutes on the meeting's page, and links a resolution to its extract. */
export const minutesPanels: PanelLoader = async ({db}, {ability}, {subject, id}, lang) => {
  if (subject === resolutionSubject) return extractPanel(db, ability, id)
  if (subject !== meetingSubject) return []
  const minutes = await visibleMinutes(db, ability, id)
  if (!minutes) return []
  const label = translator(lang)(`minutes.state.${minutes.state}`)
  return [
    {
      view: 'committee/minutes/_panel',
      model: {
        href: minutesPath(id),
        badge: {tone: minutesTones[minutes.state], label},
      },
    },
  ]
}

/** Builds the panel that links a resolution to its extract of the minutes, if the user may read the minutes. */
async function extractPanel(db: Deps['db'], ability: Ability, id: string): Promise<Panel[]> {
  const resolution = await resolutions.one(db, ability, id)
  if (!resolution || !(await visibleMinutes(db, ability, resolution.meetingId))) return []
  const href = minutesExtractPath({id: resolution.itemId, meetingId: resolution.meetingId})
  return [{view: 'committee/minutes/_extract', model: {href}}]
}
