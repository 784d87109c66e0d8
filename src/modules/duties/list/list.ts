// Loads each duty's checklist from `<kind>/<fiscal year>.json`, either supplied in `rules/duties` or placed in the
// office's data folder.
import {hash} from 'node:crypto'
import {existsSync, readdirSync, readFileSync, statSync} from 'node:fs'
import {join} from 'node:path'
import {fileURLToPath} from 'node:url'
import {z} from 'zod'
import type {Deps} from '#core'
import {ruleCertainties} from '#core/rules'
import {createObjectCache, Refusal, readText} from '#lib'
import {decodeText} from '#lib/sheets'
import {buddhistEraYearOffset, type Day, isDay} from '#thai'
import type {DutyItemTable, DutyKind} from '../duty.ts'
import {type ChecklistItemMatchFields, type LivePageOption, matchRewordedTitles} from './reworded-titles.ts'

export const maxDutyItems = 1000

const trimmedText = (max: number) => z.string().trim().min(1).max(max)
const extraDataSchema = z.record(z.string(), z.unknown()).default({})

const checklistFileSchema = z.strictObject({
  source: trimmedText(2000),
  certainty: z.enum(ruleCertainties),
  more: extraDataSchema,
  items: z
    .array(
      z.strictObject({
        code: z.string().regex(/^[^\s+]\S{0,19}$/),
        title: trimmedText(240),
        demands: z.array(trimmedText(1000)).max(50).default([]),
        // Validated against a non-leap year, because 29 February does not occur every year.
        due: z.string().refine((due) => isDay(`2001-${due.replace(/^\+/, '')}`), 'MM-DD, +MM-DD'),
        page: trimmedText(60).nullable().default(null),
        // `doneBy` has no default. A default would add the field to existing checklists that lack it, and so change
        // their hashes.
        doneBy: trimmedText(60).optional(),
        yearsBack: z.int().min(0).max(10).default(0),
        more: extraDataSchema,
      }),
    )
    .min(1)
    .max(maxDutyItems)
    .refine((all) => new Set(all.map(({code}) => code)).size === all.length, 'code × 2'),
})

/** Converts `MM-DD` to a date in the given fiscal year, or `+MM-DD` to a date in the following fiscal year. */
export function resolveMonthDayInFiscalYear(fiscalYear: number, due: string): Day {
  const monthDay = due.replace(/^\+/, '')
  return `${fiscalYear - buddhistEraYearOffset + Number(due !== monthDay) - Number(monthDay >= '10')}-${monthDay}`
}

const suppliedChecklistsDir = fileURLToPath(new URL('../../../../rules/duties', import.meta.url))

/**
 * Finds the latest checklist file up to this fiscal year. The office's own file takes precedence over a supplied file
 * of the same year.
 */
function findChecklistFile({config}: Pick<Deps, 'config'>, kind: DutyKind, fiscalYear: number) {
  return [join(config.dataDir, 'duties', kind), join(suppliedChecklistsDir, kind)]
    .flatMap((folder) => (existsSync(folder) ? readdirSync(folder).map((name) => ({folder, name})) : []))
    .filter(({name}) => /^\d{4}\.json$/.test(name))
    .map((file) => ({...file, year: Number.parseInt(file.name, 10)}))
    .filter(({year}) => year <= fiscalYear)
    .toSorted((one, other) => other.year - one.year)[0]
}

function readJsonFile(path: string): unknown {
  try {
    // The supplied lists are UTF-8, so they need not load the detector of encodings.
    return JSON.parse(path.startsWith(suppliedChecklistsDir) ? readText(path) : decodeText(readFileSync(path)))
  } catch {
    return 'no JSON'
  }
}

type ListFile = NonNullable<ReturnType<typeof findChecklistFile>>

const cache = createObjectCache<Deps['config'], Checklist>(50)

/**
 * Loads a duty's checklist for a fiscal year, shaped as database columns.
 * @throws Refusal conflict if there is no checklist file, or it is invalid
 */
export function loadChecklist(deps: Pick<Deps, 'config'>, kind: DutyKind, fiscalYear: number) {
  const file = findChecklistFile(deps, kind, fiscalYear)
  if (!file) throw new Refusal('conflict', {key: 'duty.noList', values: {year: fiscalYear}})
  const path = join(file.folder, file.name)
  const {ctimeNs, size} = statSync(path, {bigint: true, throwIfNoEntry: false}) ?? {}
  return cache(deps.config, `${path} ${ctimeNs} ${size} ${fiscalYear}`, () => readList(file, kind, fiscalYear))
}

function readList(file: ListFile, kind: DutyKind, fiscalYear: number) {
  const read = checklistFileSchema.safeParse(readJsonFile(join(file.folder, file.name)))
  if (!read.success) {
    const places = read.error.issues.map(({path, message}) => `${path.join('.')}: ${message}`).join('; ')
    throw new Refusal('conflict', {key: 'duty.wrongList', values: {file: `${kind}/${file.name}`, places}})
  }
  const {source, certainty, more, items} = read.data
  return {
    head: {
      listYear: file.year,
      listHash: hash('sha256', JSON.stringify([file.year, read.data])),
      listSource: source,
      listCertainty: certainty,
      more: JSON.stringify(more),
    },
    items: items.map(({due, demands, more, doneBy, ...item}, position) => ({
      ...item,
      doneBy: doneBy ?? null,
      position,
      demands: JSON.stringify(demands),
      more: JSON.stringify(more),
      dueOn: resolveMonthDayInFiscalYear(fiscalYear, due),
    })),
  }
}

export type Checklist = ReturnType<typeof readList>
export type ChecklistItem = Checklist['items'][number]

/**
 * Whether a checklist entry changes what the item requires, or restores a dropped item. Due dates are ignored, because
 * the office manages them once the year is open.
 */
export const hasChangedRequirements = (item: DutyItemTable, listed: ChecklistItem): boolean =>
  item.state === 'dropped' || (['title', 'demands', 'more'] as const).some((name) => item[name] !== listed[name])

export const isOnChecklist = ({listed, state}: DutyItemTable): boolean => listed === 1 && state !== 'dropped'

export const normaliseItemTitle = (title: string): string => title.replace(/\s/g, '').toLowerCase()

/**
 * Matches each entry of a new checklist to the corresponding existing item. Checklists are renumbered every year, so a
 * matching title outranks a matching code. Items of the transparency assessment (ITA) also get reworded, so they can
 * match by evidence page or similar title too. Returns every match in `all`, and the matches based on more than the
 * code in `recognised`.
 */
export function matchChecklistEntries<Entry extends ChecklistItemMatchFields>(
  items: readonly DutyItemTable[],
  entries: readonly Entry[],
  pages: LivePageOption[] = [],
) {
  const all = new Map<Entry, DutyItemTable>()
  const freeItems = () => [...new Set(items).difference(new Set(all.values()))]
  const freeEntries = () => entries.filter((entry) => !all.has(entry))
  const freeItaItems = () => freeItems().filter((item) => item.kind === 'openness' && isOnChecklist(item))
  function matchBy(key: (each: ChecklistItemMatchFields) => unknown, candidates = freeItems()) {
    const groups = Map.groupBy(candidates.filter(key), key)
    for (const entry of freeEntries()) {
      const item = groups.get(key(entry))?.shift()
      if (item) all.set(entry, item)
    }
  }
  matchBy(({code, title}) => `${code} ${normaliseItemTitle(title)}`)
  matchBy(({title}) => normaliseItemTitle(title))
  matchBy(({code, page}) => page && `${code} ${page}`, freeItaItems())
  matchBy(({page}) => page, freeItaItems())
  for (const {entry, item} of matchRewordedTitles(freeItaItems(), freeEntries(), pages)) all.set(entry, item)
  const recognised = new Map(all)
  matchBy(({code}) => code)
  return {all, recognised}
}

/** Compares a year's items with a new checklist, and returns the items that would be added, kept and dropped. */
export function diffChecklist(items: readonly DutyItemTable[], list: readonly ChecklistItem[]) {
  const itemOf = matchChecklistEntries(items, list).all
  const staying = new Set(itemOf.values())
  return {
    added: list.filter((listed) => !itemOf.has(listed)),
    kept: list.flatMap((listed) => {
      const item = itemOf.get(listed)
      return item ? [{item, listed, otherwise: hasChangedRequirements(item, listed)}] : []
    }),
    gone: items.filter((item) => isOnChecklist(item) && !staying.has(item)),
  }
}

export type ChecklistChanges = ReturnType<typeof diffChecklist>
