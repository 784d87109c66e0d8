// The columns of the workbooks for indicators and results, both for writing and for reading.
import {translator} from '#core'
import {buildAllowedValuesMatcher, type Column as TableColumn} from '#lib/tables'
import {listExportedHeadings} from '#services/imports'
import {indicatorValueDecimalPlaces, scoreUnitsPerPoint, weightDecimalPlaces} from '../decimal.ts'
import type {AgreementScale} from '../framework/framework.ts'
import {indicatorDirections, targetFieldNames} from '../indicator/indicator.ts'
import {levelPointsByScale} from '../indicator/score.ts'

export type AgreementImportColumn = TableColumn & {width: number}

export const maxAgreementImportRows = 500

const thai = translator('th')
const english = translator('en')

const directionLabels = buildAllowedValuesMatcher(
  'direction',
  indicatorDirections.map((value) => ({
    value,
    label: thai(`agreement.direction.${value}`),
    also: [english(`agreement.direction.${value}`)],
  })),
)

const name: AgreementImportColumn = {
  field: 'name',
  heading: 'ตัวชี้วัด',
  also: ['ชื่อตัวชี้วัด', /^ตัวชี้วัดผล(?:งาน|การปฏิบัติราชการ)$/, 'indicator', 'KPI'],
  kind: 'text',
  needed: true,
  key: true,
  width: 60,
}

const targetColumn = (points: number, at: number): AgreementImportColumn => ({
  field: targetFieldNames[at] ?? 'target1',
  heading: thai('agreementImport.target', {points}),
  also: [
    english('agreementImport.target', {points}),
    new RegExp(`^(?:(?:ค่า)?เป้าหมาย|เกณฑ์(?:การให้คะแนน)?)?(?:ระดับ|คะแนน|ขั้น(?:ต้น|ต่ำ|สูง)|มาตรฐาน)?${points}(?:คะแนน)?$`),
  ],
  kind: 'number',
  places: indicatorValueDecimalPlaces,
  width: 16,
})

/** The columns for indicators, with one target for each level of the scale. */
export const buildIndicatorImportColumns = (scale: AgreementScale): AgreementImportColumn[] => [
  name,
  {
    field: 'weight',
    heading: 'น้ำหนัก (ร้อยละ)',
    also: ['น้ำหนัก', 'ค่าน้ำหนัก', english('dashboard.weightTitle')],
    kind: 'number',
    places: weightDecimalPlaces,
    needed: true,
    width: 16,
  },
  {
    field: 'measure',
    heading: 'หน่วยวัด',
    also: ['หน่วยนับ', 'หน่วย', english('dashboard.measure')],
    kind: 'text',
    needed: true,
    width: 16,
  },
  {
    field: 'direction',
    heading: 'ทิศทาง',
    also: ['ประเภทตัวชี้วัด', english('agreementImport.column.direction')],
    kind: directionLabels,
    width: 22,
  },
  ...levelPointsByScale[scale].map((points, at) => targetColumn(points / scoreUnitsPerPoint, at)),
  {
    field: 'dataSource',
    heading: 'แหล่งข้อมูล',
    also: ['แหล่งที่มาของข้อมูล', english('agreementImport.column.dataSource')],
    kind: 'text',
    width: 30,
  },
  {
    field: 'evidence',
    heading: 'หลักฐาน',
    also: ['เอกสารหลักฐาน', 'หลักฐานอ้างอิง', english('agreementImport.column.evidence')],
    kind: 'lines',
    width: 30,
  },
  {
    field: 'owner',
    heading: 'ผู้รับผิดชอบ',
    also: ['ผู้รับผิดชอบตัวชี้วัด', english('agreementImport.column.owner')],
    kind: 'text',
    width: 30,
  },
]

/** The columns for the results of one period. */
export const resultImportColumns: AgreementImportColumn[] = [
  {field: 'number', heading: 'ที่', also: ['ลำดับ', 'ลำดับที่'], kind: 'any', width: 6},
  name,
  {
    field: 'value',
    heading: 'ผลการดำเนินงาน',
    also: ['ผล', 'ผลงาน', 'ผลที่ได้'],
    fallback: listExportedHeadings('dashboard.value'),
    kind: 'number',
    places: indicatorValueDecimalPlaces,
    needed: true,
    width: 18,
  },
  {field: 'note', heading: 'คำอธิบาย หรือเหตุที่ไม่มีข้อมูล', also: ['คำอธิบาย', 'คำชี้แจง', 'หมายเหตุ'], kind: 'lines', width: 50},
]

/**
 * The numerator and denominator columns of a result with a formula. They come after the other columns, because other
 * software may rely on those columns' positions.
 */
export const numeratorDenominatorColumns = ['numerator', 'denominator'].map(
  (field): AgreementImportColumn => ({
    field,
    heading: thai(`agreement.field.${field}`),
    also: [english(`agreement.field.${field}`)],
    kind: 'number',
    places: indicatorValueDecimalPlaces,
    width: 16,
  }),
)

const dashboardColumn = (field: string, key: string, ...also: string[]): AgreementImportColumn => ({
  field,
  heading: thai(key),
  also: [english(key), ...also],
  kind: 'any',
  width: 40,
})

/**
 * The agency column, which comes last in the spreadsheet template for results. It lets the import detect that a user
 * uploaded another agency's file.
 */
export const importAgencyColumn = dashboardColumn('maker', 'dashboard.agency.title')

/** The columns of the dashboard's yearly export that identify each row's agency, framework and period. */
export const dashboardExportKeyColumns = [
  importAgencyColumn,
  dashboardColumn('framework', 'dashboard.frameworks'),
  dashboardColumn('period', 'dashboard.periodTitle', 'รอบ', 'รอบการรายงาน'),
]
