// Interprets the text in a procurement list: the procurement method, the contract status and what was bought.
import {normaliseForMatching} from '#lib/tables'
import {arabicDigits} from '#thai'

const direct = /เจาะจง|ตกลงราคา|specific|direct/i
const competitive = /ประกวด|คัดเลือก|สอบราคา|เชิญชวน|ตลาดอิเล็ก|bidding|market|auction|selecti/i

export const procurementMethods = {competitive: 0, direct: 1}

/**
 * Classifies a procurement method as direct or competitive. Returns NaN for unknown text, and for the e-GP group that
 * names all methods together.
 */
export function parseProcurementMethod(text: string): number {
  if (direct.test(text) === competitive.test(text)) return Number.NaN
  return direct.test(text) ? procurementMethods.direct : procurementMethods.competitive
}

const methodInName = /(?:โดย|ด้วย) ?วิธี(.*)$/

/**
 * Picks the text that states the procurement method. In e-GP it can be in either of two columns, or at the end of the
 * project's name.
 */
export function pickProcurementMethodText(method = '', group = '', name = ''): string {
  const named = methodInName.exec(name)?.[1]?.trim() ?? ''
  return [method, group, named].find((text) => !Number.isNaN(parseProcurementMethod(text))) ?? (method || group)
}

export const contractStatusCodes = {open: 0, ended: 1, cancelled: 2}

/**
 * Classifies a contract as open, ended or cancelled, or returns NaN for unknown text. The e-GP status
 * `ส่งงานล่าช้ากว่ากำหนด` (delivered late) counts as ended.
 */
export function parseContractStatus(text: string): number {
  if (/ยัง|ไม่|ระหว่าง|บางส่วน|^รอ|จัดทำสัญญา|active|open/i.test(text)) return contractStatusCodes.open
  if (/ยกเลิก|บอกเลิก|cancel/i.test(text)) return contractStatusCodes.cancelled
  const isEnded = /สิ้นสุด|เสร็จ|^ส่งงาน|(?:ส่งมอบ|ตรวจรับ|จ่าย).*(?:แล้ว|ครบ)|^ปิด|^(?:ended|completed|closed)/i.test(text)
  return isEnded ? contractStatusCodes.ended : Number.NaN
}

/**
 * Whether a cell holds a real procurement project number. In the purchase lists made for the integrity assessment
 * (ITA), the cell may instead explain why there is no number, for example by citing circular ว 322.
 */
export const isProjectNumber = (reference: string): boolean =>
  /[1-9]/.test(reference) && !/ไม่|ยกเว้น|ต่ำกว่า|ว\.? ?\d+\)?$/.test(reference)

const asides =
  /\([^()]*\)|จำนวน ?[\d,.]+ ?\S*|(?:ครั้ง|งวด|ช่วง|ตอน|ชุด|ระยะ|ส่วน|รอบ|ล็อต)(?:ที่)? ?[\d/]+|(?<!\d)\d+ ?(?:รายการ|เครื่อง|ชุด|คัน|งาน)(?!\S)/g
const verbs = /^(?:โครงการ|ประกวดราคา|การ|ขอ(?=ซื้อ|จ้าง)|จัด(?=ซื้อ|จ้าง)|ซื้อ|จ้าง|เหมา|ค่า)+/

/**
 * Reduces a description to the item bought, removing verbs, bracketed notes, quantities, instalments and the method.
 * Places and models are kept. For example, `จัดซื้อวัสดุสำนักงาน (กองคลัง) จำนวน ๕ รายการ ครั้งที่ 2
 * โดยวิธีเฉพาะเจาะจง` becomes `วัสดุสำนักงาน` (office supplies).
 */
export const extractPurchaseSubject = (description: string): string =>
  normaliseForMatching(arabicDigits(description).replace(methodInName, '').replace(asides, '')).replace(verbs, '')
