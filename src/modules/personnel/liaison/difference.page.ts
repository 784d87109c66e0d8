// Formats differences between the register and a DPIS or SEIS export for display.
import {type Reader, type Translate, translator} from '#core'
import {readJson} from '#lib'
import {type ColumnProblem, formatColumnProblem} from '#services/imports'
import {formatBaht, formatDay, isDay, type Lang} from '#thai'
import type {CheckboxListRow} from '#web'
import {formatPositionLevel, officialPath} from '../official/official.ts'
import {loadUnitDirectoryOnDate, type UnitDirectory} from '../unit/unit-directory.ts'
import type {ComparisonDifference} from './tables.ts'

export type LiaisonDisplayContext = {directory: UnitDirectory; lang: Lang; t: Translate}

function valueText(about: string, value: string | null, {directory, lang}: LiaisonDisplayContext): string {
  if (!value) return ''
  if (about === 'salary') return formatBaht(Number(value))
  if (about === 'unitId') return directory.get(value)?.label ?? ''
  if (about === 'positionLevel') return formatPositionLevel(...(value.split(' ') as [string, string])) ?? ''
  return isDay(value) ? formatDay(value, lang, 'short') : value
}

export const formatNameAndDateByline = (name: string | null, day: string | null, t: Translate): string =>
  name && day ? t('liaison.byWhom', {name, day}) : ''

/**
 * Builds the table row of a difference: the field, the register's value and the export's value. For an unreadable
 * export row, shows its row number and problems.
 */
export function buildComparisonDifferenceRow(
  row: ComparisonDifference,
  locale: LiaisonDisplayContext,
): CheckboxListRow {
  const {id, name, officialId, about, ours, theirs} = row
  const {directory, t} = locale
  const who = {
    id,
    name: name || t('comparison.nameless'),
    href: officialId && officialPath(officialId),
    under: officialId === null && about === 'unread' ? null : (directory.get(row.unitId)?.label ?? null),
  }
  if (about === 'unread') {
    const problems = readJson<ColumnProblem[]>(theirs ?? '[]')
    return {...who, cells: [ours ?? '', problems.map((each) => formatColumnProblem(each, t)).join(' / ')]}
  }
  return {
    ...who,
    cells: [t(`comparison.about.${about}`), valueText(about, ours, locale), valueText(about, theirs, locale)],
  }
}

/** Describes a difference as pairs of label and value, in Thai. */
export async function describeDifference(db: Reader, row: ComparisonDifference): Promise<string[][]> {
  const t = translator('th')
  const {cells} = buildComparisonDifferenceRow(row, {directory: await loadUnitDirectoryOnDate(db), lang: 'th', t})
  const names = row.about === 'unread' ? ['row', 'problem'] : ['about', 'ours', 'theirs']
  return names.flatMap((name, at) => (cells[at] ? [[t(`comparison.field.${name}`), String(cells[at])]] : []))
}
