// A certificate (หนังสือรับรอง) confirms an official's post and service to anybody concerned, in the form that the
// rules for official papers (งานสารบรรณ) give.

import {z} from 'zod'
import {createImmutableJsonReader} from '#lib'
import {buildBodyFromStandardWording} from '#services/documents'
import {addDays, type Day, formatBaht, formatDay, fullName, spellOutBahtAmount} from '#thai'
import {formatPositionName, type PersonnelType} from '../official/official.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {leftServiceStatus} from '../official/official-status.ts'
import type {ServiceBreak} from '../official/tenure/index.ts'

export const certificatesPath = '/personnel/certificates'
export const certificatePrintPath = (id: string): string => `${certificatesPath}/${id}/print`

/** The text of a certificate, which never changes after it is issued. */
const certificatePayloadSchema = z.object({
  office: z.string(),
  text: z.array(z.string()),
  /** The level of indentation of each paragraph. Earlier releases stored none. */
  indents: z.array(z.number()).optional(),
  givenOn: z.string(),
  signature: z.array(z.string()),
})
export type CertificatePayload = z.infer<typeof certificatePayloadSchema>
export const readCertificatePayload = createImmutableJsonReader('certificate', certificatePayloadSchema)

/** The Thai terms for each staff category's name, service and pay. */
const labels: Record<PersonnelType, {is: string; serves: string; pay: string}> = {
  ข้าราชการ: {is: 'ข้าราชการพลเรือนสามัญ', serves: 'รับราชการ', pay: 'เงินเดือน'},
  พนักงานราชการ: {is: 'พนักงานราชการ', serves: 'ปฏิบัติงาน', pay: 'ค่าตอบแทน'},
  ลูกจ้างประจำ: {is: 'ลูกจ้างประจำ', serves: 'ปฏิบัติงาน', pay: 'ค่าจ้าง'},
}

type CertifiedOfficial = {row: OfficialRow; unit: string; breaks: readonly ServiceBreak[]; movedOn?: Day | null}

const formatLongDate = (of: Day) => formatDay(of, 'th', 'long')

/** Formats an official's periods of service with their start and end dates. The last period has no end date. */
function periodsText(enteredOn: Day, breaks: readonly ServiceBreak[]): string {
  const returns = breaks.flatMap(({from, backOn}) => {
    const until = from === null ? 'ถึงวันที่พ้นจากราชการซึ่งไม่ปรากฏในทะเบียน' : `ถึงวันที่ ${formatLongDate(addDays(from, -1))}`
    return backOn === null ? [] : [`${until} และตั้งแต่วันที่ ${formatLongDate(backOn)}`]
  })
  return [`ตั้งแต่วันที่ ${formatLongDate(enteredOn)}`, ...returns].join(' ')
}

/** Builds a certificate's text from the official's current data. */
export function buildCertificateBody(
  provinceId: string,
  {row, unit, breaks, movedOn}: CertifiedOfficial,
  {purpose, withSalary}: {purpose: string | null; withSalary: boolean},
) {
  const {is, serves, pay} = labels[row.personnelType as PersonnelType]
  const leftOn = breaks.find(({backOn}) => backOn === null)?.from ?? null
  const gone = row.status === leftServiceStatus
  const post = formatPositionName(row)
  const left = leftOn === null ? 'ปัจจุบันพ้นจากราชการแล้ว' : `และพ้นจากราชการตั้งแต่วันที่ ${formatLongDate(leftOn)}`
  const moved = `และได้ไป${serves}ที่อื่น${movedOn ? `ตั้งแต่วันที่ ${formatLongDate(movedOn)}` : 'แล้ว'}`
  const [was, end] = row.isElsewhere ? ['ขณะอยู่ในจังหวัดนี้เป็น', moved] : ['เคยเป็น', left]
  const position = [post && `ตำแหน่ง${post}`, row.positionNumber && `ตำแหน่งเลขที่ ${row.positionNumber}`]
  const salary = withSalary && !gone ? row.salary : null
  return buildBodyFromStandardWording({
    kind: 'certificate',
    unitId: provinceId,
    shipped: 'หนังสือฉบับนี้ให้ไว้เพื่อรับรองว่า {ชื่อ} {สถานภาพ} {ตำแหน่ง} สังกัด{หน่วยงาน} {เวลาราชการ} {เงินเดือน}\n{วัตถุประสงค์}',
    required: {
      ชื่อ: fullName(row),
      สถานภาพ: `${gone ? was : 'เป็น'}${is}`,
      ตำแหน่ง: position.filter(Boolean).join(' '),
      หน่วยงาน: unit,
      เวลาราชการ: `${serves}${periodsText(row.enteredOn, breaks)} ${gone ? end : 'จนถึงปัจจุบัน'}`,
      เงินเดือน: salary === null ? '' : `ได้รับ${pay} เดือนละ ${formatBaht(salary)} บาท (${spellOutBahtAmount(salary)})`,
    },
    optional: {วัตถุประสงค์: purpose === null ? '' : `หนังสือรับรองฉบับนี้ออกให้เพื่อ${purpose.replace(/^(ใช้)?เพื่อ/, '')}`},
  })
}
