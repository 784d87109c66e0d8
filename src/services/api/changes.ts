// `changedSince` lets another system keep a copy of a list: it gives the records that have changed, and the ids of
// those that have left the list.
import {hash} from 'node:crypto'
import {decodeTime} from 'ulid'
import {z} from 'zod'
import {type Ability, findLastRestoreId, type Subject} from '#core'
import {addMs, idPattern, minuteMs} from '#lib'
import {isDay} from '#thai'
import * as input from './input.ts'
import type {ApiRequest} from './operation.ts'
import type {ValuesOf} from './read-request.ts'
import {text} from './shapes.ts'

export type ChangeSource<Request> = {
  /** The subjects whose permissions decide what the list holds. */
  permissions: readonly Subject[]
  /**
   * Lists the ids of the records that have changed since an instant, whatever the filters. It includes the withdrawn and
   * deleted records and those that have left the caller's reach, but none that the caller could never see.
   */
  listIds(request: Request, since: string): Promise<Iterable<string>>
}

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

const beginningOfTime = new Date(0).toISOString()

/** A day stands for its midnight in Thailand. An unescaped plus sign in a query arrives as a space. */
function toInstant(sent: string): string | null {
  const text = isDay(String(sent)) ? `${sent}T00:00:00+07:00` : sent.replace(' ', '+')
  const isValid = z.iso.datetime({offset: true}).safeParse(text).success && /^(19[7-9]|2[0-3]\d)\d-/.test(text)
  return isValid ? new Date(Math.max(0, Date.parse(text))).toISOString() : null
}

/** `nextChangedSince` is a time, a tilde and the fingerprint of the reading. */
function parseChangedSince(sent: unknown): string | null {
  const [, time = '', fingerprint = ''] = /^([^~]*)(~[0-9a-f]{12})?$/.exec(String(sent)) ?? []
  const instant = toInstant(time)
  return instant && instant + fingerprint
}

/**
 * Identifies the caller's permissions and the last restore of a backup. When either changes, records enter or leave the
 * list without an event of their own.
 */
function fingerprintReading(ability: Ability, subjects: readonly string[], restoreId: string | undefined): string {
  const rules = ability.rules.filter(({subject}) => [subject].flat().some((name) => subjects.includes(String(name))))
  return hash('sha256', JSON.stringify([restoreId, rules])).slice(0, 12)
}

export const changesQuery = {
  changedSince: z
    .preprocess(parseChangedSince, z.string('api.expected.instant'))
    .optional()
    .describe('Only what has changed since `nextChangedSince`, since a time, or since a day began in Thailand.'),
  afterChange: input.cursor((sent) => /^\d{1,13}\.[0-9a-f]{12}\.[0-9A-Z]{26}$/.test(sent)),
}

export const changesAnswer = {
  removed: z
    .array(text)
    .describe('With `changedSince`: the ids of changed records that are not in this list any more.'),
  nextChangedSince: text.nullable().describe('With `changedSince`: the value to send next time; else null.'),
  isFullCopy: z
    .boolean()
    .describe(
      'The pages of this reading hold all records, because permissions have changed or a backup was restored. Delete the others from the copy.',
    ),
}

/** Reads one page of changes in the order of ids, so that changes during the reading shift no record to a read page. */
export async function readChangesPage<Request extends ApiRequest, Row extends {id: string}>(
  request: Request,
  source: ChangeSource<Request>,
  readRows: (ids: string[]) => Promise<readonly Row[]>,
) {
  const {db, clock} = request.deps
  const {changedSince = '', afterChange} = request.query as ValuesOf<typeof changesQuery>
  const [time = '', lastFingerprint] = changedSince.split('~')
  const restoreId = await findLastRestoreId(db)
  const [
    began = Date.parse(clock.now()),
    fingerprint = fingerprintReading(request.ability, source.permissions, restoreId),
    after = '',
  ] = afterChange?.split('.') ?? []
  const isFullCopy = lastFingerprint
    ? lastFingerprint !== fingerprint
    : restoreId !== undefined && decodeTime(restoreId) >= Date.parse(time)
  const since = isFullCopy ? beginningOfTime : time
  const key = `${request.actor.token?.id} ${request.ctx.path} ${since} ${began}`
  const all =
    (afterChange && idsOfReadings.get(key)) ||
    [...new Set(await source.listIds(request, since))].filter((id) => idPattern.test(id)).sort()
  const left = all.filter((id) => id > after)
  const ids = left.slice(0, pageSize)
  idsOfReadings.delete(key)
  if (left.length > pageSize) {
    if (idsOfReadings.size === maxReadings) idsOfReadings.delete(String(idsOfReadings.keys().next().value))
    idsOfReadings.set(key, all)
  }
  const rows = ids.length > 0 ? await readRows(ids) : []
  const listed = new Set(rows.map(({id}) => id))
  const next = left.length > pageSize ? {afterChange: `${began}.${fingerprint}.${ids.at(-1)}`} : null
  return {
    page: {rows, total: null, next},
    removed: ids.filter((id) => !listed.has(id)),
    nextChangedSince: `${addMs(new Date(Number(began)).toISOString(), -overlapMs)}~${fingerprint}`,
    isFullCopy,
  }
}
