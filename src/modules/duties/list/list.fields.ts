// The fields and validation of a checklist item, whether entered in a form or imported from a workbook row.
import {type Deps, type Reader, type Translate, translator} from '#core'
import {type Problem, readJson} from '#lib'
import {collectYearlyReportGenerators} from '#services/live-pages'
import {arabicDigits} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError, optionalChoice, optionalText, requiredText} from '#web/fields'
import {listDutyItems} from '../duty.store.ts'
import type {DutyItemTable, DutyTable} from '../duty.ts'
import {parsePmqaFormula} from '../pmqa/evaluation.ts'
import {type ChecklistItem, loadChecklist, normaliseItemTitle} from './list.ts'

/**
 * Loads what is needed to validate checklist entries: the year's items, the available live pages and, for PMQA, the
 * categories and levels.
 */
export async function loadChecklistContext(deps: Deps, db: Reader, duty: DutyTable) {
  const items = await listDutyItems(db, duty.id)
  const live = collectYearlyReportGenerators(deps)
  const names = [...new Set([...live.keys(), ...items.flatMap(({page}) => page ?? [])])]
  const pages = (t: Translate = translator('th')) =>
    names.map((value) => ({value, label: live.has(value) ? t(`live.${value}`) : value}))
  return {deps, duty, items, pages, ...parsePmqaFormula(duty)}
}
export type ChecklistContext = Awaited<ReturnType<typeof loadChecklistContext>>

/**
 * Normalises an item code. The manuals of the Integrity and Transparency Assessment (ITA) write the same code as `o2`,
 * `O 2` and `O2`.
 */
const normaliseCode = (text: string): string => arabicDigits(text).replace(/^(?:ข้อ ?)?o ?(?=\d)/i, 'O')
const isCode = (code: string | null) => code === null || /^[\p{L}\d]\S*$/u.test(code)
const codeField = field.text(20, {label: 'dutyItem.field.code', width: 'short'})

export const optionalItemCodeField = field.custom(
  {...codeField.widget, optional: true, help: 'dutyList.help.code'},
  optionalText(20)
    .transform((code) => code && normaliseCode(code))
    .refine(isCode, 'dutyList.problem.code'),
)

const lineListSchema = (maxLines: number, maxLineLength: number, problem: string) =>
  optionalText(20_000)
    .transform((text) => [...new Set(text?.split('\n').map((line) => line.trim()))].filter(Boolean))
    .refine((all) => all.length <= maxLines && all.every(({length}) => length <= maxLineLength), problem)

export const checkPointsFieldName = (level: number | string): string => `points-${level}`

export function checklistEntryFields(context?: ChecklistContext) {
  const {levels = [], pages = () => []} = context ?? {}
  const textarea = {kind: 'textarea', max: 20_000, help: 'dutyItem.lines'} as const
  return {
    code: field.withSchema(
      codeField,
      requiredText(20).transform(normaliseCode).refine(isCode, 'dutyList.problem.code'),
    ),
    title: field.text(240, {label: 'dutyItem.field.title'}),
    demands: field.custom(
      {...textarea, label: 'dutyItem.field.demands', optional: true},
      lineListSchema(50, 1000, 'dutyList.problem.demands'),
    ),
    levels: field.rows({
      keys: levels.map((_, at) => String(at)),
      nameOf: (_, at) => checkPointsFieldName(at),
      fieldsOf: (at) => ({
        points: field.custom(
          {...textarea, label: 'dutyList.points', values: {level: levels[Number(at)]?.name ?? ''}},
          lineListSchema(20, 500, 'dutyList.problem.points'),
        ),
      }),
    }),
    page: field.custom(
      {kind: 'select', label: 'dutyItem.form.page', help: 'dutyList.help.page', optional: true, options: pages},
      optionalChoice(pages().map(({value}) => value)),
    ),
  }
}
export type ChecklistEntry = Input<ReturnType<typeof checklistEntryFields>>

export const noLivePageChoice = 'none'

/**
 * Builds a dropdown for each item of the Integrity and Transparency Assessment (ITA) whose title is new to the
 * checklist. The dropdown chooses the live page for that item. Leaving it empty accepts the suggested page.
 */
export function buildLivePageSelectFields(list: readonly ChecklistItem[] = [], context?: ChecklistContext) {
  const {items = [], pages = () => []} = context ?? {}
  const knownTitles = new Set(items.map(({title}) => normaliseItemTitle(title)))
  const retitled =
    context?.duty.kind === 'openness' ? list.filter(({title}) => !knownTitles.has(normaliseItemTitle(title))) : []
  const options = (t: Translate) => [{value: noLivePageChoice, label: t('dutyList.noPage')}, ...pages(t)]
  const schema = optionalChoice([noLivePageChoice, ...pages().map(({value}) => value)])
  return field.rows({
    keys: retitled.map(({position}) => String(position)),
    fieldsOf(position) {
      const {code = '', title = ''} = list[Number(position)] ?? {}
      return {
        page: field.custom({kind: 'select', label: 'dutyList.pageOfItem', values: {code, title}, options}, schema),
      }
    },
  })
}

/**
 * Validates that an item of the PMQA (management quality) checklist belongs to a category and has check points for
 * every level. No two check points of an item may have the same text, because answers use that text as their key.
 */
export function validateChecklistEntry(
  {code, levels = []}: Partial<ChecklistEntry>,
  {categories}: ChecklistContext,
): Problem[] {
  if (categories.length === 0) return []
  const all = levels.flatMap(({points = []}) => points)
  return [
    ...(code && !categories[Number.parseInt(code, 10) - 1]
      ? [buildFieldError('code', 'dutyList.problem.category', {most: categories.length})]
      : []),
    ...levels.flatMap(({key, points}) => {
      if (points?.length === 0) return buildFieldError(checkPointsFieldName(key), 'dutyList.problem.points')
      const isRepeated = points?.some((point) => all.indexOf(point) !== all.lastIndexOf(point))
      return isRepeated ? buildFieldError(checkPointsFieldName(key), 'dutyList.problem.samePoint') : []
    }),
  ]
}

/** Converts a checklist item to the values of its form and its workbook row. */
export function checklistEntryValues({code, title, demands, page, more}: ChecklistItem): Record<string, string | null> {
  const {points} = readJson<{points?: unknown}>(more)
  const levels = (Array.isArray(points) ? points : []).map((each, at) => [
    checkPointsFieldName(at),
    [each].flat().join('\n'),
  ])
  return {code, title, page, demands: readJson<string[]>(demands).join('\n'), ...Object.fromEntries(levels)}
}

/**
 * Builds a checklist item's columns from a form or workbook entry. Missing values are taken from the existing item,
 * `was`. An entry may use a page generated by Mukda as its evidence. Its `yearsBack` and accompanying pages are then
 * copied from an item that already uses that page.
 */
export function buildChecklistItem(
  entry: ChecklistEntry,
  was: DutyItemTable | undefined,
  {deps, duty, items}: ChecklistContext,
) {
  const {code, title, demands, page, levels} = entry
  const usual =
    was?.page === page
      ? was
      : [...items, ...loadChecklist(deps, duty.kind, duty.fiscalYear).items].find((each) => page && each.page === page)
  const scoring = levels.length > 0 && {category: Number.parseInt(code, 10), points: levels.map(({points}) => points)}
  return {
    ...{code, title, page},
    demands: JSON.stringify(demands),
    yearsBack: usual?.yearsBack ?? 0,
    doneBy: was?.doneBy ?? null,
    more: JSON.stringify({...readJson<object>(usual?.more ?? '{}'), ...scoring}),
  }
}
