// Cleans up indicator names and values in imported spreadsheets. For example, it removes `1.` before a name, and the
// unit from `14 วัน` (14 days).
import {normaliseImportText} from './read-rows.ts'

const numbering = /^(?:ตัวชี้วัด|ข้อ|kpi|indicator)?(?:ที่)? ?\(?[\d๐-๙]{1,2}(?:\.[\d๐-๙]{1,2})*(?: ?[.):-] ?| |(?=\p{L}))/iu

/**
 * Removes a leading number, such as `1.` or `ตัวชี้วัดที่ 2` (indicator no. 2), from an indicator's name. The number is
 * useless for matching, because offices renumber the rows in their own tables.
 */
export const stripIndicatorNumbering = (name: string): string => name.replace(numbering, '')

/** Removes the indicator's own unit from `14 วัน` or `ระดับ 3`. Any other unit stays, so that the value is refused. */
export function stripUnitOfMeasure(value: string, measure: string): string {
  const [, before = '', figure, after = ''] = /^([^\d-]*)(-?\d+(?:,\d{3})*(?:\.\d+)?)(\D*)$/.exec(value) ?? []
  const unitOf = (text: string) =>
    normaliseImportText(text)
      .toLowerCase()
      .replace(/^จำนวน|[()]/g, '')
  const unit = unitOf(before + after)
  return figure !== undefined && unit !== '' && unit === unitOf(measure) ? figure.replaceAll(',', '') : value
}
