// A report is a stored view of a list. Mukda brings ready ones, and people save their own and share them with a role.
import {entity, type Role} from '#core'
import {idPattern} from '#lib'
import {withQuery} from '#web'
import type {List, ListQuery, Report} from './list.ts'
import type {ListView} from './list-view.ts'

declare module '#core' {
  interface Permissions {
    SavedList: 'read' | 'edit'
  }
  interface Database {
    /** A saved view holds an address and no rows, so each reader gets the rows that he may see himself. */
    savedList: {
      id: string
      accountId: string
      name: string
      path: string
      query: string
      sharedWith: Role | null
      recordedAt: string
    }
  }
}

export const reportsPath = '/reports'
export const saveViewPath = `${reportsPath}/new`

export const savedViews = entity('savedList', {
  subject: 'SavedList',
  event: 'personnel.savedList',
  name: 'name',
  own: ['recordedAt'],
  unlogged: ['accountId'],
  historyReadBy: 'edit',
  page: {
    label: 'savedList.one',
    messages: 'savedList',
    abilities({actor, allow}) {
      if (actor.accountId === null) return
      allow(['read', 'edit'], 'SavedList', {accountId: actor.accountId})
      const roles = [...new Set(actor.grants.map(({role}) => role))]
      if (roles.length > 0) allow('read', 'SavedList', {sharedWith: {$in: roles}})
    },
  },
})

export const readyReportPath = (list: List, report: Report): string =>
  withQuery(list.path, {...report.query, report: report.title})

export const savedViewPath = ({id, path, query}: {id: string; path: string; query: string}): string =>
  withQuery(query ? `${path}?${query}` : path, {report: id})

/** Returns the name of the report that the address names, unless the reader has varied its parameters. */
export async function findReportTitle<Row>({list, request}: ListView<Row>): Promise<string | null> {
  const {report: id, lang, ...parameters} = request.query
  if (!id) return null
  const isUnchanged = (stored: ListQuery | string) =>
    String(sortParameters(new URLSearchParams(stored))) === String(sortParameters(new URLSearchParams(parameters)))
  const ready = list.reports?.find(({title}) => title === id)
  if (ready) return isUnchanged(ready.query) ? request.t(ready.title) : null
  const saved = idPattern.test(id) ? await savedViews.one(request.deps.db, request.ability, id) : null
  return saved?.path === list.path && isUnchanged(saved.query) ? saved.name : null
}

function sortParameters(parameters: URLSearchParams): URLSearchParams {
  for (const name of ['print', 'chart']) parameters.delete(name)
  parameters.sort()
  return parameters
}
