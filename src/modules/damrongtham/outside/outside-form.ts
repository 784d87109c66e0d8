// The columns and row schema for importing matters from an external system's workbook.
import {z} from 'zod'
import {translator} from '#core'
import {buildAllowedValuesMatcher, type Column, type ImportTableDefinition} from '#lib/tables'
import {optionalText, optionalThaiDate} from '#web/fields'
import {matterNatures} from '../matter/matter.ts'
import type {CentreLists} from '../option-lists.ts'
import {externalNumberSchema, type MatterExportHeadings, translateExportHeading} from './outside.ts'

export const maxMatterImportRows = 500

export const importedMatterSchema = z.object({
  reference: externalNumberSchema,
  ours: optionalText(20),
  receivedOn: optionalThaiDate(),
  title: optionalText(240),
  what: optionalText(8000),
  channel: optionalText(60),
  nature: optionalText(60),
  topic: optionalText(60),
  district: optionalText(60),
  subdistrict: optionalText(60),
  name: optionalText(240),
  phone: optionalText(40),
})

export type ImportedMatterRow = z.infer<typeof importedMatterSchema>
export type ImportedMatterField = keyof ImportedMatterRow

/**
 * Defines the columns for importing petitions from another system's spreadsheet. `chosen` holds the column headings
 * that the office has set for its exports to that system.
 */
export function buildExternalImportForm(
  system: string,
  chosen: MatterExportHeadings | null,
  {channels, topics, places}: CentreLists,
): ImportTableDefinition<ImportedMatterField> {
  const t = translator('th')
  const vocabulary = (name: string, all: string[], also: (word: string) => string[] = () => []) => ({
    ...buildAllowedValuesMatcher(
      `centre-${name}`,
      [...new Set(all)].map((word) => ({value: word, label: word, also: also(word)})),
    ),
    inLine: () => [],
  })
  const districts = vocabulary(
    'district',
    places.map(({district}) => district),
    (name) => [`อำเภอ${name}`, `อ.${name}`, ...(name.startsWith('เมือง') ? ['เมือง', 'อำเภอเมือง', 'อ.เมือง'] : [])],
  )
  const subdistricts = vocabulary(
    'subdistrict',
    places.flatMap((place) => place.subdistricts),
    (name) => [`ตำบล${name}`, `ต.${name}`],
  )
  const kinds = matterNatures.map((value) => ({value, label: t(`matter.nature.${value}`)}))
  const column = (
    field: ImportedMatterField,
    kind: Column['kind'],
    also: string[],
    more: Partial<Column<ImportedMatterField>> = {},
  ) => ({
    field,
    heading: translateExportHeading(field, t),
    kind,
    also: [(chosen as Record<string, string | null> | null)?.[field] ?? [], also].flat(),
    ...more,
  })
  const numbers = [`เลขที่ ${system}`, 'เลขที่เรื่อง', 'เลขที่รับเรื่อง', 'รหัสเรื่อง', 'เลขอ้างอิง', 'เลขที่คำร้อง']
  return {
    name: 'outside',
    maxRows: maxMatterImportRows,
    columns: [
      column('reference', 'code', numbers, {needed: true, key: true}),
      column('ours', 'code', [], {key: true}),
      column('receivedOn', 'day', ['วันที่รับ', 'วันที่แจ้ง', 'วันที่ร้องเรียน', 'วันที่']),
      column('title', 'text', ['หัวข้อ', 'ชื่อเรื่อง', 'หัวเรื่อง', 'เรื่องร้องเรียน'], {key: true}),
      column('what', 'lines', ['รายละเอียดเรื่อง', 'ข้อเท็จจริง']),
      column('channel', vocabulary('channel', channels), []),
      column('nature', {...buildAllowedValuesMatcher('centre-nature', kinds), inLine: () => []}, []),
      column('topic', vocabulary('topic', topics), ['ประเภท', 'หมวด']),
      column('district', districts, []),
      column('subdistrict', subdistricts, []),
      column('name', 'text', ['ผู้ร้อง', 'ผู้ร้องเรียน', 'ชื่อผู้ร้องเรียน', 'ผู้แจ้ง']),
      column('phone', 'phone', ['เบอร์โทร', 'เบอร์โทรศัพท์', 'เบอร์ติดต่อ']),
    ],
  }
}

export const findRowDistrict = ({district, subdistrict}: ImportedMatterRow, {places}: CentreLists) =>
  places.find(
    (place) => (district ?? place.district) === place.district && place.subdistricts.includes(subdistrict ?? ''),
  )?.district
