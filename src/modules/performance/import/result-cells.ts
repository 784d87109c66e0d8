// Reads the name and the value of a result as offices write them.
import {normaliseImportText} from './read-rows.ts'

const numbering = /^(?:ตัวชี้วัด|ข้อ|kpi|indicator)?(?:ที่)? ?\(?[\d๐-๙]{1,2}(?:\.[\d๐-๙]{1,2})*(?: ?[.):-] ?| |(?=\p{L}))/iu

/** Removes `1.` or `ตัวชี้วัดที่ 2` before a name. The number is not compared, because offices number their tables anew. */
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
