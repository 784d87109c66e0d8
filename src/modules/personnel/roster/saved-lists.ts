import {cachedQuery, type Deps, type Reader, type SqlCondition, visible} from '#core'
import {confirmButton, type PageViewerContext} from '#web'
import {rosterPath} from './roster.ts'
import {staffListPath} from './staff-list.ts'

const listSavedLists = cachedQuery((db: Reader, {own}: {own: SqlCondition}) =>
  db.selectFrom('savedList').select(['id', 'name', 'query']).where(own).orderBy('name'),
)

/** Reads the choices of columns and filters that the reader has saved, each with its link and its delete button. */
export async function readSavedLists({db}: Deps, {ability, t}: PageViewerContext) {
  const lists = await listSavedLists(db, {own: visible(ability, 'read', 'SavedList', 'savedList')})
  return lists.map(({id, name, query}) => ({
    name,
    href: staffListPath(Object.fromEntries(new URLSearchParams(query)), ability),
    removal: confirmButton(
      {action: `${rosterPath}/${id}/removal`, label: t('roster.remove'), what: t('roster.removeWhat', {name})},
      t,
    ),
  }))
}
