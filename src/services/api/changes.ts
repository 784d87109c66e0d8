// `changedSince` lets another system keep a copy of a list: it gives the records that have changed, and the ids of
// those that have left the list.
import {decodeTime} from 'ulid'
import {z} from 'zod'
import {findLastRestoreId} from '#core'
import {addMs, idPattern, minuteMs} from '#lib'
import {isDay} from '#thai'
import * as input from './input.ts'
import type {ApiRequest} from './operation.ts'
import type {ValuesOf} from './read-request.ts'
import {instant, text} from './shapes.ts'

/**
 * Lists the ids of the records that have changed since an instant, whatever the filters. It includes the withdrawn and deleted
 * records and those that have left the caller's reach, but none that the caller could never see.
 */
export type ChangeSource<Request> = (request: Request, since: string) => Promise<Iterable<string>>

/**
 * A change bears the time at which its transaction began, but can be read only after the commit. The next reading
 * therefore overlaps this one by more than the longest import takes.
 */
const overlapMs = 10 * minuteMs

const pageSize = 200

/**
 * The changed ids of the readings that are under way, so that only a first page searches for them. What changes during a
 * reading comes with the next one.
 */
const idsOfReadings = new Map<string, string[]>()
const maxReadings = 8

/** A day stands for its midnight in Thailand. An unescaped plus sign in a query arrives as a space. */
function toInstant(sent: unknown): unknown {
  const text = isDay(String(sent)) ? `${sent}T00:00:00+07:00` : String(sent).replace(' ', '+')
  const isValid = z.iso.datetime({offset: true}).safeParse(text).success && /^(19[7-9]|2[0-3]\d)\d-/.test(text)
  return isValid ? new Date(Math.max(0, Date.parse(text))).toISOString() : null
}

export const changesQuery = {
  changedSince: z
    .preprocess(toInstant, z.string('api.expected.instant'))
    .optional()
    .describe(
      'Only what has changed since this time, such as `nextChangedSince`, or since this day began in Thailand.',
    ),
  afterChange: input
    .text(100)
    .pipe(z.string().regex(/^\d{1,13}\.[0-9A-Z]{26}$/))
    .optional()
    .describe('Where the page begins. Do not make it: follow `next`.'),
}

export const changesAnswer = {
  removed: z
    .array(text)
    .describe('With `changedSince`: the ids of changed records that are not in this list any more.'),
  nextChangedSince: instant.nullable().describe('With `changedSince`: the value to send next time; else null.'),
  restoredAt: instant
    .nullable()
    .describe(
      'With `changedSince`: set if a backup was restored since then, so the copy must be made anew; else null.',
    ),
}

/** Reads one page of changes in the order of ids, so that changes during the reading shift no record to a read page. */
export async function readChangesPage<Request extends ApiRequest, Row extends {id: string}>(
  request: Request,
  listChangedIds: ChangeSource<Request>,
  readRows: (ids: string[]) => Promise<readonly Row[]>,
) {
  const {db, clock} = request.deps
  const {changedSince: since = '', afterChange} = request.query as ValuesOf<typeof changesQuery>
  const [began = Date.parse(clock.now()), after = ''] = afterChange?.split('.') ?? []
  const key = `${request.actor.token?.id} ${request.ctx.path} ${since} ${began}`
  const all =
    (afterChange && idsOfReadings.get(key)) ||
    [...new Set(await listChangedIds(request, since))].filter((id) => idPattern.test(id)).sort()
  const left = all.filter((id) => id > after)
  const ids = left.slice(0, pageSize)
  idsOfReadings.delete(key)
  if (left.length > pageSize) {
    if (idsOfReadings.size === maxReadings) idsOfReadings.delete(String(idsOfReadings.keys().next().value))
    idsOfReadings.set(key, all)
  }
  const rows = ids.length > 0 ? await readRows(ids) : []
  const listed = new Set(rows.map(({id}) => id))
  const restoreId = await findLastRestoreId(db)
  const restoredAt = restoreId ? new Date(decodeTime(restoreId)).toISOString() : ''
  return {
    page: {rows, total: null, next: left.length > pageSize ? {afterChange: `${began}.${ids.at(-1)}`} : null},
    removed: ids.filter((id) => !listed.has(id)),
    nextChangedSince: addMs(new Date(Number(began)).toISOString(), -overlapMs),
    restoredAt: restoredAt >= since ? restoredAt : null,
  }
}
