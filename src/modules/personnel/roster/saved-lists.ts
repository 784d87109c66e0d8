import type {Deps} from '#core'
import {confirmButton, type PageViewerContext} from '#web'
import {rosterPath, savedRosterLists} from './roster.ts'

/** Reads the choices of columns and filters that the reader has saved, each with its link and its delete button. */
export async function readSavedLists({db}: Deps, {ability, t}: PageViewerContext) {
  const lists = await savedRosterLists.all(db, ability).orderBy('name').execute()
  return lists.map(({id, name, query}) => ({
    name,
    href: `${rosterPath}?${query}`,
    removal: confirmButton(
      {action: `${rosterPath}/${id}/removal`, label: t('roster.remove'), what: t('roster.removeWhat', {name})},
      t,
    ),
  }))
}
