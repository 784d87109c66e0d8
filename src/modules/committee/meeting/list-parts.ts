// What the lists of meetings, attendance and resolutions share: they are filtered by committee, and paged by date and ID.
import type {Translate} from '#core'
import type {ListColumn, ListFilter, ListQuery, ListRequest} from '#services/lists'
import {listPermittedCommittees} from './meeting.store.ts'

export const dateCursorPattern = /^\d{4}-\d\d-\d\d [0-9A-Z]{26}$/

/** A cursor holds the date and ID of the last record on the previous page. One that cannot be read is ignored. */
function parseDateCursor(cursor = ''): {day?: string; id?: string} {
  const [day, id] = dateCursorPattern.test(cursor) ? cursor.split(' ') : []
  return day && id ? {day, id} : {}
}

/**
 * Builds the `readPage` of a list that has its latest records first.
 * @param parameter the name of the cursor in the address
 */
export const pageByDate =
  <Row extends {id: string}>(
    parameter: 'before' | 'after',
    read: (range: {day?: string; id?: string; limit: number}) => Promise<Row[]>,
    dateOf: (row: Row) => string,
  ) =>
  async (position: ListQuery, limit: number) => {
    const cursor = parseDateCursor(position[parameter])
    const found = await read({...cursor, limit: limit + 1})
    const rows = found.slice(0, limit)
    const last = found.length > limit && rows.at(-1)
    return {
      rows,
      total: cursor.id || last ? null : rows.length,
      next: last ? {[parameter]: `${dateOf(last)} ${last.id}`} : null,
    }
  }

export const committeeColumn = (t: Translate): ListColumn<{committeeName: string}> => ({
  name: 'committee',
  label: t('resolutions.committee'),
  value: (row) => row.committeeName,
  width: 'wide',
  isSelfExplanatory: true,
})

/** The column of a meeting's number, such as 1/2570, which sorts by year and number. */
export const meetingNumberColumn = (t: Translate): ListColumn<{number: number; year: number}> => ({
  name: 'meeting',
  label: t('resolutions.meeting'),
  kind: 'number',
  value: ({number, year}) => year * 10_000 + number,
  text: ({number, year}) => `${number}/${year}`,
  sortOnly: true,
})

export const loadCommitteeFilter = async ({deps, ability}: ListRequest): Promise<ListFilter> => ({
  name: 'committee',
  label: 'resolutions.committee',
  options: (await listPermittedCommittees(deps.db, ability, 'read')).map(({id, name}) => ({value: id, label: name})),
})
