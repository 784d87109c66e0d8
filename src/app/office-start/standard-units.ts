// The standard units of a province, taken from the built-in unit table and renamed for the office's province.
import {readFile} from 'node:fs/promises'
import {exampleUnitsCsvUrl, parseUnitsCsv} from '#modules/personnel'
import {cleanText} from '#thai'
import {buildFieldError} from '#web/fields'

/** The names of districts, from a text with one district on each line. Subdistricts may follow a district's name. */
export const parseDistrictNames = (lines: readonly string[]): string[] => [
  ...new Set(
    lines.flatMap(
      (line) =>
        cleanText(line)
          .replace(/^(?:อำเภอ|อ\.) ?/, '')
          .split(' ')[0] || [],
    ),
  ),
]

const maxDistrictLength = 30

export const validateDistrictNames = (field: string, text: string | null | undefined) =>
  parseDistrictNames(text?.split('\n') ?? []).some(({length}) => length > maxDistrictLength)
    ? [buildFieldError(field, 'start.districtTooLong', {most: maxDistrictLength})]
    : []

/**
 * A province for which units are generated. `name` starts with จังหวัด (province). `letterPrefix` starts with the
 * province's two-letter code, as in ยส 0017.1.
 */
type Province = {name: string; letterPrefix: string; districts: readonly string[]}

/**
 * Builds the unit rows for `seedUnits`, starting with the province. If the province's two-letter code is unknown,
 * abbreviations get no suffix.
 */
export async function buildStandardUnits({name: province, letterPrefix, districts}: Province) {
  const shipped = parseUnitsCsv(await readFile(exampleUnitsCsvUrl))
  const shippedProvince = shipped.find(({kind}) => kind === 'province')?.name ?? ''
  const letters = /^[ก-ฮ]{2}(?![ก-๎])/.exec(letterPrefix)?.[0] ?? ''
  const renamed = (name: string) => name.replace(shippedProvince, () => province)
  const common = shipped
    .filter(({kind}) => kind !== 'district-office')
    .map((row) => ({
      ...row,
      name: renamed(row.name),
      abbreviation: row.abbreviation?.replace(/[^.]+$/, letters) ?? null,
      parent: row.parent && renamed(row.parent),
      reportsTo: row.reportsTo && renamed(row.reportsTo),
    }))
  const districtOffices = districts.map((district) => ({
    name: `ที่ทำการปกครองอำเภอ${district}`,
    abbreviation: `ปค.อ.${district}`,
    parent: province,
    reportsTo: null,
    ministry: 'กระทรวงมหาดไทย',
    kind: 'district-office' as const,
  }))
  return [...common, ...districtOffices]
}
